// SPDX-License-Identifier: Apache-2.0
#include "core/participant/peers/lagging_peers.hpp"

#include <algorithm>
#include <ranges>

#include "core/participant/blocks/header_sync.hpp"
#include "core/participant/participant_state.hpp"
#include "core/participant/peers/conduct.hpp"
#include "core/participant/turn.hpp"

namespace bezant {

namespace {

/// The peers in outbound slots that have sent their hello.
auto peers_in_slots(ParticipantState& self) {
    return self.peers.greeted() | std::views::filter([](const Peer& peer) {
               return peer.purpose == ConnectionPurpose::slot;
           });
}

/// Whether the peer announced a chain with as much work as this block's, without a known violation.
bool has_shown_work_of(const ParticipantState& self, const Peer& peer, BlockIndex block) {
    const BlockTree& blocks = self.archive.blocks();
    return block == genesis_index ||
           std::ranges::any_of(peer.known_branches.tips(), [&](BlockIndex tip) {
               return blocks[tip].work >= blocks[block].work && !self.chain.violation(tip);
           });
}

/// Counts checks instead of measuring time, because a participant's clock may be set while it runs.
bool has_had_time(const ParticipantState& self, const ChainWatch& watch) {
    return self.options.dial_interval * watch.checks >= chain_lag_max;
}

/// Requests the headers that follow our tip's parent, so that a peer with our tip shows it.
void ask_for_its_chain(Turn& turn, Peer& peer) {
    const ParticipantState& self = turn.self;
    peer.chain_watch.asked = true;
    const BlockIndex tip = self.chain.tip();
    ask_headers(turn, peer, tip == genesis_index ? tip : self.archive.blocks()[tip].parent);
}

void watch_chain(Turn& turn, Peer& peer) {
    ChainWatch& watch = peer.chain_watch;
    if (has_shown_work_of(turn.self, peer, watch.expected)) {
        watch = {.expected = turn.self.chain.tip()};
        return;
    }
    ++watch.checks;
    if (!has_had_time(turn.self, watch) || peer.headers_asked) return;
    if (!watch.asked) return ask_for_its_chain(turn, peer);
    watch.lags = true;
}

/// Whether the peer is among those that sent blocks last, half as many as there are slots.
bool is_kept(ParticipantState& self, const Peer& peer) {
    const auto later = std::ranges::count_if(
        peers_in_slots(self), [&](const Peer& other) { return other.block_at > peer.block_at; });
    return peer.block_at && static_cast<std::size_t>(later) < self.options.outbound_slots / 2;
}

}  // namespace

void watch_chains(Turn& turn) {
    for (Peer& peer : peers_in_slots(turn.self)) watch_chain(turn, peer);
}

Peer* find_lagging_peer(ParticipantState& self) {
    for (Peer& peer : peers_in_slots(self)) {
        if (peer.chain_watch.lags && !is_kept(self, peer)) return &peer;
    }
    return nullptr;
}

void replace_lagging_peer(Turn& turn) {
    ParticipantState& self = turn.self;
    const auto connected = std::ranges::distance(peers_in_slots(self));
    if (static_cast<std::size_t>(connected) <= self.options.outbound_slots) return;
    if (Peer* peer = find_lagging_peer(self)) disconnect(turn, *peer, Misconduct::no_longer_needed);
}

}  // namespace bezant
