// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <ostream>

#include "sim/observed_world.hpp"
#include "sim/summary.hpp"
#include "study/report/blocks/block_text.hpp"
#include "study/report/measures.hpp"
#include "study/report/people.hpp"
#include "study/report/text_style.hpp"

namespace bezant::report {

/// Prints the result of a run: the main chain (its first and last blocks if it is long), balances,
/// the supply audit, stale blocks and the reason for each, whether all agree, and the digest. The
/// chain, the stale blocks and the refusals repeat the rounds, so after rounds they need
/// Detail::full.
void print_final_report(std::ostream& out, const TextStyle& style, const People& people,
                        const sim::ObservedWorld& world, const sim::Summary& summary,
                        Detail detail);

/// Returns a line for each figure, with the values in a column.
[[nodiscard]] std::string figure_lines(std::span<const FigureRow> rows);

/// Prints the story of an attack: what the attacker tries, what happens step by step, the result
/// with the rule that decided it and who gained or lost what, and what was measured.
void print_attack(std::ostream& out, const TextStyle& style, const Roster& people,
                  sim::ParticipantId attacker, const sim::AttackOutcome& attack);

}  // namespace bezant::report
