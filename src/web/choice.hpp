// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"
#include "sim/scenario.hpp"

namespace bezant::web {

/// Everything that decides a run: what the page's `Choice` says.
struct Choice {
    std::string scenario;
    std::vector<std::string> settings;  ///< KEY=VALUE
    std::vector<sim::Fault> faults;     ///< in addition to the scenario's
    std::vector<sim::Action> actions;
};

/// Reads a choice. The problem names the member that is wrong.
[[nodiscard]] Result<Choice> choice_from_json(std::string_view text);

}  // namespace bezant::web
