// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/scenario_source.hpp"
#include "study/report/text_style.hpp"

namespace bezant::cli {

/// Prints the head of a run's report: the scenario, remarks on it, and a drawing of the network.
/// `graph` is the network of the run, which an attack may have made in place of the loaded one.
/// `names` are the names of all participants, by id. A story's `question` replaces the description.
void print_opening(const report::TextStyle& style, const sim::LoadedScenario& loaded,
                   const sim::Graph& graph, const std::vector<std::string>& names,
                   std::string_view question = {});

}  // namespace bezant::cli
