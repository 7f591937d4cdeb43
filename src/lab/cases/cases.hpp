// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>
#include <optional>
#include <string_view>
#include <vector>

#include "lab/cases/script.hpp"

namespace bezant::lab {

/// One history to be played. It says only what happens: the examiner knows what is right.
struct Case {
    std::string_view rule;  ///< whose mark depends on the case
    std::function<void(Script&)> write;
    /// The index of an earlier case that is the same without the rule's breach. If a node fails
    /// that one, this one says nothing about the rule, and is left out.
    std::optional<std::size_t> control{};
    bool is_of_earlier_stage = false;  ///< an earlier stage has introduced the rule
};

/// The rule of a simulation, and of the cases that have what a simulation meets only by chance.
inline constexpr std::string_view agreement_rule = "agreement";

/// The rule that fails for a wrong balance in any case.
inline constexpr std::string_view balances_rule = "balances";

using Cases = std::vector<Case>;

/// Returns the cases of a stage, the simplest first. No seed has a say in this list.
[[nodiscard]] Cases cases_of(Stage stage);

/// Returns the history of a case. The seed decides its keys, names and amounts.
[[nodiscard]] History history_of(const Case& each, Stage stage, std::uint64_t seed);

// Each generator adds its cases for the stage, if it has any.
void add_hashes(Cases& cases, Stage stage);
void add_breaches(Cases& cases, Stage stage);
void add_making(Cases& cases, Stage stage);
void add_chains(Cases& cases, Stage stage);
void add_mixed_histories(Cases& cases, Stage stage);

}  // namespace bezant::lab
