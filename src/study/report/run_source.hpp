// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <string_view>

#include "sim/scenario/scenario_source.hpp"
#include "study/report/document/run_document.hpp"

namespace bezant::report {

/// Returns the command `bezant simulate` with this choice, for a shell.
[[nodiscard]] std::string command_of(const sim::ScenarioChoice& choice);

/// What a report says of how its run can be repeated.
[[nodiscard]] RunSource source_of(const sim::ScenarioChoice& choice,
                                  const sim::LoadedScenario& loaded, std::string_view version);

}  // namespace bezant::report
