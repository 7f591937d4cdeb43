// SPDX-License-Identifier: Apache-2.0
// How blocks come into being, and into the network.
#include <algorithm>

#include "sim/relay/relay_engine.hpp"

namespace bezant::sim {

void RelayEngine::distrust(SecretMiners& miners, std::span<const ParticipantId> them) {
    secret_miners_ = &miners;
    is_distrusted_.assign(network_.size(), false);
    for (const ParticipantId who : them) is_distrusted_[who] = true;
}

RelayBlockIndex RelayEngine::find_block(ParticipantId miner, std::uint32_t bytes) {
    const RelayBlockIndex block = find_secret_block(miner, tip_of(miner), bytes);
    begin_relaying(block);
    return block;
}

RelayBlockIndex RelayEngine::find_secret_block(ParticipantId miner, RelayBlockIndex parent,
                                               std::uint32_t bytes) {
    retire_blocks();
    digest_.word(now_us_);
    digest_.word(miner);
    blocks_.push_back({.parent = parent,
                       .height = blocks_[parent].height + 1,
                       .miner = miner,
                       .bytes = bytes,
                       .found_us = now_us_,
                       .slot = {}});
    return static_cast<RelayBlockIndex>(blocks_.size() - 1);
}

void RelayEngine::publish(RelayBlockIndex last) {
    std::vector<RelayBlockIndex> secret;
    for (RelayBlockIndex block = last; blocks_[block].is_secret; block = blocks_[block].parent)
        secret.push_back(block);
    if (secret.empty()) return;
    for (; !secret.empty(); secret.pop_back()) begin_relaying(secret.back());
    const ParticipantId miner = blocks_[last].miner;
    if (!has_overflowed_ && tip_of(miner) != last) announce(miner, blocks_[last].slot.value());
}

void RelayEngine::begin_relaying(RelayBlockIndex block) {
    has_overflowed_ |= free_slots_.empty() && relayed_.size() == RelayEvent::slots_max;
    if (has_overflowed_) return;
    const std::uint32_t slot = make_slot();
    relayed_[slot].block = block;
    blocks_[block].slot = slot;
    blocks_[block].is_secret = false;
    blocks_[block].published_us = now_us_;
    if (blocks_[block].height > blocks_[best_].height) {
        best_ = block;
        first_found_us_.push_back(now_us_);
    }
    accept(blocks_[block].miner, slot);
}

void RelayEngine::hand_over(RelayBlockIndex block, ParticipantId who) {
    std::vector<std::uint32_t> lacked;
    for (auto slot = blocks_[block].slot; slot && !relayed_[*slot].knowledge[who].is_received();
         slot = blocks_[blocks_[relayed_[*slot].block].parent].slot)
        lacked.push_back(*slot);
    for (; !lacked.empty(); lacked.pop_back()) accept(who, lacked.back());
    if (tip_of(who) != block && locals_[who].height == blocks_[block].height) move_tip(who, block);
}

}  // namespace bezant::sim
