// SPDX-License-Identifier: Apache-2.0
#include "core/participant/blocks/wanted_branches.hpp"

#include <algorithm>
#include <ranges>

#include "core/participant/participant_state.hpp"

namespace bezant {

namespace {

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

}  // namespace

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

}  // namespace bezant
