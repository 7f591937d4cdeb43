// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/support/newcomer.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "sim/attacks/support/roles.hpp"
#include "sim/results/wording.hpp"
#include "sim/world.hpp"

namespace bezant::sim {

namespace {

constexpr Duration rejoins_after = milliseconds(10);

/// Returns the reason for a disconnection. If a message could not be decoded, the archive's message
/// for it says why.
std::string reason_of(const PeerDropped& dropped, const std::optional<Lie>& lie) {
    const auto* malformed = lie ? std::get_if<Malformed>(&lie->answer) : nullptr;
    const bool is_unread =
        malformed != nullptr && dropped.misconduct == Misconduct::malformed_message;
    return std::string{to_text(dropped.misconduct)} +
           (is_unread ? fmt::format(": {}", malformed->fault) : "");
}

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

std::optional<Sentence> Newcomer::describe_refusal(const Notice& notice, const BlockTree& blocks,
                                                   const std::optional<Lie>& lie) const {
    if (const auto* refused = std::get_if<BlockRefused>(&notice))
        return sentence("{} refuses block {}: {}", named(self_),
                        blocks[refused->block].height.value,
                        shortened(to_text(refused->rejection)));
    if (const auto* dropped = std::get_if<PeerDropped>(&notice))
        return sentence("{} disconnects the attacker: {}", named(self_), reason_of(*dropped, lie));
    return std::nullopt;
}

}  // namespace bezant::sim
