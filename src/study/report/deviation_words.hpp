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
                               "gamma", "parts of a partition", "length",
                               "orders"};
    return words.at(static_cast<std::size_t>(kind));
}

/// Returns "Not as asked: load, gamma", or nothing without a kind.
[[nodiscard]] inline std::string not_as_asked(const std::set<sim::DeviationKind>& kinds) {
    std::string text;
    for (const sim::DeviationKind kind : kinds)
        text.append(text.empty() ? "Not as asked: " : ", ").append(words_for(kind));
    return text;
}

/// Whether a theory held in at least 95 % of some runs, so that it may stand beside their mean.
/// Whether it holds can depend on how a run went, so its mean over fewer runs would be biased.
[[nodiscard]] constexpr bool did_theory_hold(std::uint64_t runs_with_theory, std::uint64_t runs) {
    return 20 * runs_with_theory >= 19 * runs;
}

}  // namespace bezant::report
