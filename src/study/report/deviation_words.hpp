// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <set>
#include <string>
#include <string_view>

#include "sim/deviations/deviation.hpp"

namespace bezant::report {

/// Returns the name of a kind, for people.
[[nodiscard]] constexpr std::string_view words_for(sim::DeviationKind kind) {
    constexpr std::array words{"load",  "time between blocks",  "shares of the hash rate",
                               "gamma", "parts of a partition", "length"};
    return words.at(static_cast<std::size_t>(kind));
}

/// Returns "Not as asked: load, gamma", or nothing without a kind.
[[nodiscard]] inline std::string not_as_asked(const std::set<sim::DeviationKind>& kinds) {
    std::string text;
    for (const sim::DeviationKind kind : kinds)
        text.append(text.empty() ? "Not as asked: " : ", ").append(words_for(kind));
    return text;
}

/// Whether theory may stand beside a mean over runs, of which some have none. The runs that have
/// one are no random sample, so they must be nearly all.
[[nodiscard]] constexpr bool did_theory_hold(std::uint64_t runs_without, std::uint64_t runs) {
    return 20 * runs_without <= runs;
}

}  // namespace bezant::report
