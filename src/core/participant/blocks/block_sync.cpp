// SPDX-License-Identifier: Apache-2.0
#include "core/participant/blocks/block_sync.hpp"

#include <algorithm>
#include <vector>

#include "core/participant/blocks/compact_intake.hpp"
#include "core/participant/blocks/wanted_branches.hpp"
#include "core/participant/participant_state.hpp"
#include "core/participant/peers/liveness.hpp"
#include "core/participant/turn.hpp"

namespace bezant {

namespace {

/// Whether to request the body later: it would have to wait for its ancestors, and too many do.
bool must_wait(const ParticipantState& self, BlockIndex block) {
    return self.chain.waiting_bytes() >= self.options.waiting_body_bytes_max / 2 &&
           !connects(self, block);
}

/// Returns the bodies of a gap to request now.
std::vector<BlockIndex> bodies_to_ask_for(const ParticipantState& self, BranchGap gap) {
    std::erase_if(gap.missing, [&](BlockIndex block) {
        return self.block_requests.is_asked(block) || must_wait(self, block);
    });
    return std::move(gap.missing);
}

/// A peer from which bodies of a branch can be requested, up to a height.
struct Source {
    Peer* peer = nullptr;
    Height reach;
    std::vector<BlockIndex> to_ask;

    [[nodiscard]] std::size_t load() const { return peer->blocks_asked.size() + to_ask.size(); }
};

std::size_t load_max(const ParticipantState& self) {
    return std::min(self.options.blocks_in_flight_per_peer_max, blocks_per_request_max);
}

std::vector<Source> find_sources(ParticipantState& self, BlockIndex branch) {
    std::vector<Source> sources;
    const BlockTree& blocks = self.archive.blocks();
    for (Peer& peer : self.peers.greeted()) {
        if (peer.stalled() || peer.blocks_asked.size() >= load_max(self)) continue;
        const BlockIndex shared = peer.known_branches.last_shared(branch, blocks);
        if (!self.chain.is_on_best_chain(shared))
            sources.push_back({.peer = &peer, .reach = blocks[shared].height, .to_ask = {}});
    }
    return sources;
}

/// Returns the least busy peer that has the block and has room; the first of equals.
Source* choose(std::vector<Source>& sources, Height height, std::size_t busy) {
    Source* chosen = nullptr;
    for (Source& source : sources) {
        if (source.reach < height || source.load() >= busy) continue;
        chosen = &source;
        busy = source.load();
    }
    return chosen;
}

void note_asked(Turn& turn, Peer& peer, BlockIndex block) {
    turn.self.block_requests.ask(block, peer.id);
    peer.blocks_asked.add(block, turn.now);
}

void request_blocks(Turn& turn, Peer& peer, std::vector<BlockIndex> wanted) {
    if (wanted.empty()) return;
    for (const BlockIndex block : wanted) note_asked(turn, peer, block);
    if (wanted.size() == 1 && suits_compact_form(turn.self, peer, wanted.front())) {
        turn.send(peer, GetCompactBlock{.block = wanted.front()});
    } else {
        turn.send(peer, GetData{.payments = {}, .blocks = std::move(wanted)});
    }
    watch_requests(turn, peer);
}

/// Whether another peer that answers requests has this block.
bool has_other_source(ParticipantState& self, const Peer& than, BlockIndex block) {
    const BlockTree& blocks = self.archive.blocks();
    return std::ranges::any_of(self.peers.greeted(), [&](const Peer& peer) {
        return peer.id != than.id && !peer.stalled() && peer.known_branches.contains(block, blocks);
    });
}

/// Returns the peer that delays a branch, because many bodies wait for one requested from it. Null
/// if there is none, or no other peer has that body.
Peer* find_stalling_peer(ParticipantState& self, const BranchGap& gap) {
    if (gap.waiting < stalled_bodies_max) return nullptr;
    const auto asked = self.block_requests.asked_of(gap.missing.front());
    Peer* peer = asked ? self.peers.find(*asked) : nullptr;
    return peer != nullptr && has_other_source(self, *peer, gap.missing.front()) ? peer : nullptr;
}

void release_given_up(ParticipantState& self, Peer& peer) {
    for (const BlockIndex block : peer.blocks_asked.give_up())
        self.block_requests.release(block, peer.id);
}

/// Requests the missing bodies of a branch, each from the least busy peer that has it.
void ask_for_branch(Turn& turn, BlockIndex last) {
    ParticipantState& self = turn.self;
    BranchGap gap = gap_of(self, last);
    if (Peer* peer = find_stalling_peer(self, gap)) release_given_up(self, *peer);
    const std::vector<BlockIndex> wanted = bodies_to_ask_for(self, std::move(gap));
    if (wanted.empty()) return;
    std::vector<Source> sources = find_sources(self, last);
    for (const BlockIndex block : wanted) {
        Source* source = choose(sources, self.archive.blocks()[block].height, load_max(self));
        if (source == nullptr) break;
        source->to_ask.push_back(block);
    }
    for (Source& source : sources) request_blocks(turn, *source.peer, std::move(source.to_ask));
}

}  // namespace

bool connects(const ParticipantState& self, BlockIndex block) {
    return self.chain.is_connected(self.archive.blocks()[block].parent);
}

bool has_room_for(const ParticipantState& self, std::size_t bytes) {
    return self.chain.waiting_bytes() + bytes <= self.options.waiting_body_bytes_max;
}

void ask_for_bodies(Turn& turn) {
    for (const BlockIndex branch : wanted_branches(turn.self)) ask_for_branch(turn, branch);
}

void ask_for_whole_body(Turn& turn, Peer& peer, BlockIndex block) {
    note_asked(turn, peer, block);
    turn.send(peer, GetData{.payments = {}, .blocks = {block}});
    watch_requests(turn, peer);
}

void ask_for_missing(Turn& turn, Peer& peer, GetMissingTransactions request) {
    note_asked(turn, peer, request.block);
    turn.send(peer, std::move(request));
    watch_requests(turn, peer);
}

void give_up_bodies(Turn& turn, Peer& peer) {
    release_given_up(turn.self, peer);
    ask_for_bodies(turn);
}

void release_bodies(Turn& turn, const Peer& peer) {
    for (const BlockIndex block : peer.blocks_asked.asked())
        turn.self.block_requests.release(block, peer.id);
    ask_for_bodies(turn);
}

}  // namespace bezant
