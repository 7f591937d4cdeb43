// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "sim/scenario.hpp"

namespace bezant::web {

/// The files that a visitor has dropped into the page, by name.
using VisitorFiles = std::map<std::string, Bytes>;
inline constexpr std::size_t visitor_files_max = 8;
/// The most bytes that these files have together.
inline constexpr std::size_t visitor_bytes_max = 8'000'000;
/// The longest text of a choice: the files in Base64, and a megabyte for the rest.
inline constexpr std::size_t choice_bytes_max = visitor_bytes_max / 3 * 4 + 1'048'576;

/// Everything that decides a run: what a page::Choice says.
struct Choice {
    std::string scenario;
    std::vector<std::string> settings{};  ///< KEY=VALUE
    /// The page's `actions`, which come in addition to the scenario's actions and faults.
    std::vector<std::variant<sim::Action, sim::Fault>> orders{};
    VisitorFiles files{};
    /// If set, the attacker is honest, and the chain grows to this height at least.
    std::optional<Height> control{};
    /// If not 0, the choice is run with the seeds up to this one, for statistics alone.
    std::uint32_t seeds = 0;
    bool is_from_page = false;  ///< the settings were not typed as flags
};

/// Reads a choice. The problem names the member that is wrong.
[[nodiscard]] Result<Choice> choice_from_json(std::string_view text);

}  // namespace bezant::web
