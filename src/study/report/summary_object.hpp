// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/json/object.hpp>
#include <span>
#include <string_view>

#include "sim/relay/relay_summary.hpp"
#include "sim/summary.hpp"

namespace bezant::report {

/// Returns the object that summary_json writes.
[[nodiscard]] boost::json::object summary_object(const sim::Summary& summary,
                                                 std::string_view version, double wall_seconds);
/// Returns the object that relay_summary_json writes.
[[nodiscard]] boost::json::object summary_object(const sim::RelaySummary& summary,
                                                 std::string_view version, double wall_seconds);

/// Adds the members that the summaries of both models have alike: blocks, stale_share,
/// block_interval_seconds, reorganisations, revenue and attack.
void add_common_members(boost::json::object& summary, const sim::Summary::Blocks& blocks,
                        const sim::ChainFigures& chain,
                        const std::optional<sim::AttackOutcome>& attack);

/// Returns the members of `propagation` that both models have.
[[nodiscard]] json::object propagation_object(const sim::Summary::Propagation& propagation);

/// Adds the members `deviations` and `warnings`. The second has the warnings of the settings, and
/// then those of the deviations.
void add_warnings(json::object& summary, std::span<const std::string> of_settings,
                  std::span<const sim::Deviation> deviations);

}  // namespace bezant::report
