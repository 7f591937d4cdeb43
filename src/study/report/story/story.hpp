// SPDX-License-Identifier: Apache-2.0
// The report of the first run, for a newcomer: a question, the rounds, two cheats, and an ending.
#pragma once

#include <ostream>
#include <span>
#include <string>
#include <string_view>

#include "sim/summary.hpp"
#include "study/report/people.hpp"
#include "study/report/story/cheats.hpp"
#include "study/report/text_style.hpp"

namespace bezant::report {

/// Whether the two cheats fail in a story's network for the reasons that the story gives.
[[nodiscard]] bool can_tell_cheats(const sim::Scenario& scenario);

/// Whether a run is told as a story: an exercise or the undisturbed classroom, as long as a few
/// honest participants mine a few rounds with real work. `labels` are their names, or none; these
/// must fit into the story's lines.
[[nodiscard]] bool is_story(const sim::Scenario& scenario, std::span<const std::string> labels);

/// Returns the paragraph with which the story begins.
[[nodiscard]] std::string question_of(const sim::Scenario& scenario);

/// Prints the cheats, what the run has shown, that the money adds up, and what to try next. All
/// must agree, and the ledger must be balanced. `command` starts a simulation: "bezant simulate".
void print_ending(std::ostream& out, const TextStyle& style, const People& people,
                  const sim::Summary& summary, const Cheats& cheats, std::string_view command);

}  // namespace bezant::report
