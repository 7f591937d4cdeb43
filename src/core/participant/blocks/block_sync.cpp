// SPDX-License-Identifier: Apache-2.0
#include "core/participant/blocks/block_sync.hpp"

#include <algorithm>
#include <cstddef>
#include <ranges>
#include <vector>

#include "core/chain/fact_index.hpp"
#include "core/participant/blocks/compact_intake.hpp"
#include "core/participant/participant_state.hpp"
#include "core/participant/peers/liveness.hpp"
#include "core/participant/turn.hpp"

namespace bezant {

namespace {

/// The missing part of a branch, up to body_window_max blocks above its last connected block.
struct BranchGap {
    std::vector<BlockIndex> missing;  ///< blocks without a body, oldest first
    std::size_t waiting = 0;          ///< number of bodies that wait for the missing ones
};

// Peers know old stale tips. Their work rules them out with the fewest reads of memory.
bool is_wanted_branch(const ParticipantState& self, BlockIndex last, const Uint256& own_work) {
    return last != self.chain.tip() && self.archive.blocks()[last].work >= own_work &&
           !self.chain.is_connected(last) && !self.chain.violation(last) &&
           !self.chain.is_set_aside(last);
}

/// Returns the height of the branch's first block that is not connected. All connected blocks come
/// before it.
std::uint32_t first_gap_height(const ParticipantState& self, BlockIndex last) {
    const BlockTree& blocks = self.archive.blocks();
    const Height fork = blocks[blocks.fork_point(last, self.chain.tip())].height;
    if (!self.chain.is_connected(blocks.ancestor(last, next(fork)))) return fork.value + 1;
    const auto heights = std::views::iota(fork.value + 1, blocks[last].height.value + 1);
    return *std::ranges::partition_point(heights, [&](std::uint32_t height) {
        return self.chain.is_connected(blocks.ancestor(last, Height{height}));
    });
}

/// Returns how many blocks of the window can matter: those that wait, those that are requested, and
/// those that peers have room for. With all, a download of empty blocks takes 1.2 times as long.
std::size_t useful_window(const ParticipantState& self) {
    std::size_t count = self.chain.waiting_count();
    if (count >= stalled_bodies_max) return body_window_max;
    const std::size_t room = std::min(self.options.blocks_in_flight_per_peer_max, body_window_max);
    for (const Peer& peer : self.peers.all()) count += std::max(peer.blocks_asked.size(), room);
    return std::min(count + 1, body_window_max);
}

/// Returns the last blocks of all branches whose bodies must be fetched: first the best header,
/// then the branches that peers announced, in the order of their ids. Such a branch has at least as
/// much work as the tip, is not connected, and breaks no known rule. A branch with only as much
/// work as the tip is fetched, too, because users want to see it. The best header alone is not
/// enough: its miner may withhold the body, and the next best branch must not wait for that.
std::vector<BlockIndex> wanted_branches(ParticipantState& self) {
    const BlockTree& blocks = self.archive.blocks();
    const Uint256& own_work = blocks[self.chain.tip()].work;
    std::vector<BlockIndex> wanted;
    const auto consider = [&](BlockIndex last) {
        const auto leads_to = [&](BlockIndex other) { return blocks.is_ancestor(last, other); };
        if (is_wanted_branch(self, last, own_work) && std::ranges::none_of(wanted, leads_to))
            wanted.push_back(last);
    };
    consider(self.chain.best_header());
    for (const Peer& peer : self.peers.greeted())
        std::ranges::for_each(peer.known_branches.tips(), consider);
    return wanted;
}

/// Returns the gap of the branch that ends with `last`, which must not be connected. Costs O(log²
/// n) steps to find its start, and one step for each block of the window.
BranchGap gap_of(const ParticipantState& self, BlockIndex last) {
    const BlockTree& blocks = self.archive.blocks();
    const std::uint32_t first = first_gap_height(self, last);
    const std::uint32_t end = first + static_cast<std::uint32_t>(useful_window(self));
    const Height top{std::min(blocks[last].height.value, end - 1)};
    BranchGap gap;
    for (BlockIndex block = blocks.ancestor(last, top); !self.chain.is_connected(block);
         block = blocks[block].parent) {
        if (self.chain.has_body(block)) {
            ++gap.waiting;
        } else {
            gap.missing.push_back(block);
        }
    }
    std::ranges::reverse(gap.missing);
    return gap;
}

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
