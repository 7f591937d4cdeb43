// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>

#include <span>
#include "sim/attack.hpp"
#include "sim/scenario.hpp"
#include "sim/topology/graph.hpp"

namespace bezant::sim {

// The parts that participants play in an attack, and what the scenario gives them.

/// Returns the victim: the one in the settings, or the participant farthest from the attacker (of
/// equals, the one with the lowest number). If the attacker is alone, that is the attacker itself.
[[nodiscard]] ParticipantId victim_of(const AttackSettings& attack, const Graph& graph);

/// Gives one participant this share of the hash rate. The others share the rest in the same
/// proportions as before.
void give_share(Scenario& scenario, ParticipantId who, PartsPerMillion share);

struct GivenShare {
    ParticipantId who = 0;
    PartsPerMillion share = 0;
};
/// The same for several participants, whose shares add up to at most one.
void give_shares(Scenario& scenario, std::span<const GivenShare> given);

/// Returns a share in per cent: 35 for 350,000 millionths.
[[nodiscard]] double percent(PartsPerMillion share);

/// Returns the share of the hash rate that the scenario gives to a participant.
[[nodiscard]] PartsPerMillion share_of(const Scenario& scenario, ParticipantId who);

/// Changes a workload of rounds into a stream, in which everyone mines all the time until there are
/// this many blocks. The payments stay as many. Does not change a workload that is a stream
/// already.
void make_stream(WorkloadSettings& workload, std::uint32_t blocks);

/// How long after a disconnection an attacker connects again.
inline constexpr Duration reconnect_delay = seconds(1);

/// Connects two neighbours again after one of them has disconnected the other. A dialler may appear
/// under another name, so no participant can keep an attacker out for ever.
void reconnect(AttackControl& control, ParticipantId dialler, ParticipantId neighbour,
               Duration after);

}  // namespace bezant::sim
