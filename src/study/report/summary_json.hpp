// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "sim/relay/relay_summary.hpp"
#include "sim/relay/relay_world.hpp"
#include "sim/summary.hpp"
#include "sim/world.hpp"

namespace bezant::report {

/// Returns the summary as one JSON object (docs/output.md). Amounts are whole numbers of the
/// smallest unit. Runs with the same seed differ only in `wall_seconds`. `warnings` are sentences
/// for the user about the scenario.
[[nodiscard]] std::string summary_json(const sim::Summary& summary, std::string_view version,
                                       double wall_seconds,
                                       std::span<const std::string> warnings = {});
[[nodiscard]] std::string summary_json(const sim::RelaySummary& summary, std::string_view version,
                                       double wall_seconds,
                                       std::span<const std::string> warnings = {});

/// Returns the JSON object of a run that failed: what was run, how far it came, and why it ended.
[[nodiscard]] std::string failure_json(const sim::RunFailure& failure, const sim::World& world,
                                       std::string_view version, double wall_seconds);
[[nodiscard]] std::string failure_json(const sim::RunFailure& failure, const sim::RelayWorld& world,
                                       std::string_view version, double wall_seconds);

}  // namespace bezant::report
