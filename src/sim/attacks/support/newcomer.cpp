// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/support/newcomer.hpp"

#include <algorithm>

#include "sim/attacks/support/roles.hpp"
#include "sim/world.hpp"

namespace bezant::sim {

namespace {

constexpr Duration rejoins_after = milliseconds(10);

}  // namespace

std::optional<Newcomer> newcomer_of(const AttackSettings& attack, const Graph& graph) {
    if (attack.victim && graph.has_edge(attack.attacker, *attack.victim))
        return Newcomer{*attack.victim, attack.attacker};
    const auto neighbours = graph.neighbours(attack.attacker);
    const auto fewest = std::ranges::min_element(
        neighbours, {}, [&](NodeIndex neighbour) { return graph.degree(neighbour); });
    if (fewest == neighbours.end()) return std::nullopt;
    return Newcomer{*fewest, attack.attacker};
}

void Newcomer::restart_empty(AttackControl& control) {
    has_restarted_ = true;
    Fault fault{
        .kind = FaultKind::crash, .at = {}, .participants = {self_}, .neighbour = {}, .skew = {}};
    control.inflict(fault);
    fault.kind = FaultKind::disconnect;
    for (const NodeIndex neighbour : control.world().graph().neighbours(self_)) {
        if (neighbour == only_neighbour_) continue;
        fault.neighbour = neighbour;
        control.inflict(fault);
    }
    fault.kind = FaultKind::restart;
    fault.neighbour = {};
    fault.at = rejoins_after;
    control.inflict(fault);
}

void Newcomer::clear_disk(Seat& seat) const {
    if (has_restarted_ && seat.id == self_) seat.stored = {};
}

void Newcomer::reconnect_to_attacker(AttackControl& control) const {
    reconnect(control, only_neighbour_, self_, rejoins_after);
}

void Newcomer::reconnect_to_all(AttackControl& control) const {
    reconnect_to_attacker(control);
    for (const NodeIndex neighbour : control.world().graph().neighbours(self_))
        if (neighbour != only_neighbour_) reconnect(control, self_, neighbour, rejoins_after);
}

}  // namespace bezant::sim
