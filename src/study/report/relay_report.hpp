// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <ostream>
#include <span>
#include <string>
#include <string_view>

#include "sim/faults/run_failure.hpp"
#include "sim/relay/relay_summary.hpp"
#include "sim/relay/relay_world.hpp"
#include "study/report/text_style.hpp"

namespace bezant::report {

/// Prints the result of a run that only relays blocks: how many blocks were found, how they spread,
/// and how many stale ones theory expects.
void print_relay_report(std::ostream& out, const TextStyle& style,
                        const sim::RelaySummary& summary);

/// Returns the same as one JSON object (docs/output.md), with sentences for the user about the
/// scenario.
[[nodiscard]] std::string relay_summary_json(const sim::RelaySummary& summary,
                                             std::string_view version, double wall_seconds,
                                             std::span<const std::string> warnings = {});
/// Returns the JSON object of a run that failed.
[[nodiscard]] std::string relay_failure_json(const sim::RunFailure& failure,
                                             const sim::RelayWorld& world, std::string_view version,
                                             double wall_seconds);

}  // namespace bezant::report
