// SPDX-License-Identifier: Apache-2.0
// When a block is no longer under way.
#include <algorithm>

#include <utility>
#include "core/base/check.hpp"
#include "sim/relay/relay_engine.hpp"

namespace bezant::sim {

std::uint32_t RelayEngine::make_slot() {
    if (free_slots_.empty()) {
        free_slots_.push_back(static_cast<std::uint32_t>(relayed_.size()));
        relayed_.emplace_back();
    }
    const std::uint32_t slot = free_slots_.back();
    free_slots_.pop_back();
    used_slots_.push_back(slot);
    RelayedBlock& relayed = relayed_[slot];
    relayed.knowledge.assign(network_.size(), BlockKnowledge{});
    relayed.reached = 0;
    return slot;
}

/// Returns the last block that is on the chains of all participants.
RelayBlockIndex RelayEngine::common_ancestor() {
    std::erase_if(tip_blocks_, [this](RelayBlockIndex tip) { return blocks_[tip].tips == 0; });
    // A block that was no longer a tip and became one again is here twice.
    std::ranges::sort(tip_blocks_);
    tip_blocks_.erase(std::ranges::unique(tip_blocks_).begin(), tip_blocks_.end());
    RelayBlockIndex common = tip_blocks_.front();
    for (const RelayBlockIndex other : tip_blocks_) common = fork_point(common, other);
    if (secret_miners_ == nullptr) return common;
    for (const RelayBlockIndex other : secret_miners_->secret_tips())
        common = fork_point(common, other);
    return common;
}

RelayBlockIndex RelayEngine::fork_point(RelayBlockIndex one, RelayBlockIndex other) const {
    // A parent is found before its child.
    while (one != other) {
        RelayBlockIndex& later = one > other ? one : other;
        later = blocks_[later].parent;
    }
    return one;
}

bool RelayEngine::is_ancestor(RelayBlockIndex ancestor, RelayBlockIndex block) const {
    while (block > ancestor) block = blocks_[block].parent;
    return block == ancestor;
}

/// Frees the memory of blocks up to the height of the common ancestor: all participants have built
/// on it, so nobody will request them. Those that an event to come concerns stay.
void RelayEngine::retire_blocks() {
    if (used_slots_.empty()) return;
    RelayBlockIndex common = common_ancestor();
    // A block of another branch that is under way may still become a tip, and needs its ancestors.
    const auto is_under_way = [this, settled = blocks_[common].height](RelayBlockIndex index) {
        const RelayBlock& block = blocks_[index];
        if (!block.slot) return false;
        const RelayedBlock& relayed = relayed_[*block.slot];
        return (relayed.pending > 0 && block.height > settled) || !relayed.waiting.empty();
    };
    for (const std::uint32_t slot : used_slots_) {
        // A child has the ancestors of its parent, so one walk serves a whole backlog.
        const RelayBlockIndex block = relayed_[slot].block;
        if (is_under_way(block) && !is_under_way(blocks_[block].parent))
            common = fork_point(common, block);
    }
    std::erase_if(used_slots_, [&](std::uint32_t slot) {
        const RelayedBlock& relayed = relayed_[slot];
        if (relayed.pending > 0 || !relayed.waiting.empty() ||
            blocks_[relayed.block].height > blocks_[common].height)
            return false;
        retire(slot, is_ancestor(relayed.block, common));
        return true;
    });
}

void RelayEngine::retire(std::uint32_t slot, bool on_main_chain) {
    RelayedBlock& relayed = relayed_[slot];
    RelayBlock& block = blocks_[relayed.block];
    block.slot.reset();
    relayed.waiting.clear();
    const std::vector<std::uint64_t> late_us = std::exchange(relayed.late_us, {});
    free_slots_.push_back(slot);
    if (!on_main_chain) return;
    const auto count = [this](std::uint64_t us) {
        times_.add(Duration{static_cast<std::int64_t>(us)});
        times_sum_us_ += us;
    };
    for (ParticipantId who = 0; who < network_.size(); ++who) {
        const BlockKnowledge known = relayed.knowledge[who];
        if (who != block.miner && known.is_received() &&
            known.time_us() < BlockKnowledge::time_us_max)
            count(known.time_us());
    }
    for (const std::uint64_t us : late_us) count(us);
}

void RelayEngine::close(RelayBlockIndex tip) {
    for (const std::uint32_t slot : std::exchange(used_slots_, {}))
        retire(slot, is_ancestor(relayed_[slot].block, tip));
}

}  // namespace bezant::sim
