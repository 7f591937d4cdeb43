// SPDX-License-Identifier: Apache-2.0
// Blocks that a user has set aside. Only then can the tip move to a chain with less work.
#include <algorithm>
#include <utility>

#include "core/base/check.hpp"
#include "core/chain/local_chain.hpp"

namespace bezant {

TipChange LocalChain::set_aside(BlockIndex block) {
    CHECK(block != genesis_index && is_connected(block), "only connected blocks are set aside");
    height_left_ = greatest_height();
    if (std::ranges::count(set_aside_, block) == 0) set_aside_.push_back(block);
    return choose_anew(is_on_best_chain(block) ? node(block).parent : tip_);
}

TipChange LocalChain::reconsider(BlockIndex block) {
    const BlockTree& blocks = archive_.blocks();
    std::erase_if(set_aside_, [&](BlockIndex first) {
        return blocks.is_ancestor(first, block) || blocks.is_ancestor(block, first);
    });
    return choose_anew(tip_);
}

TipChange LocalChain::move_to(BlockIndex block) {
    CHECK(is_connected(block), "only a connected block becomes the tip");
    TipChange change;
    change.from = std::exchange(tip_, block);
    best_header_ = block;
    contenders_ = {block};
    archive_.prepare_tip(tip_);
    fill_branches(change);
    return change;
}

void LocalChain::resume(BlockIndex tip, std::vector<BlockIndex> set_aside) {
    height_left_ = height();
    tip_ = tip;
    set_aside_ = std::move(set_aside);
    gather_contenders();
}

/// Moves the tip to the best block that may be followed. `start` is one, and stays at equal work.
TipChange LocalChain::choose_anew(BlockIndex start) {
    TipChange change;
    change.from = std::exchange(tip_, start);
    const BlockTree& blocks = archive_.blocks();
    for (BlockIndex block = genesis_index; block.value < blocks.size(); ++block.value) {
        if (is_connected(block) && !is_set_aside(block) && choice_.prefers(blocks, block, tip_))
            tip_ = block;
    }
    gather_contenders();
    archive_.prepare_tip(tip_);
    archive_.load(tip_);  // it is announced
    fill_branches(change);
    return change;
}

void LocalChain::gather_contenders() {
    contenders_ = {tip_};
    for (BlockIndex block = genesis_index; block.value < archive_.blocks().size(); ++block.value) {
        if (has_header(block) && node(block).work > node(tip_).work && !is_set_aside(block))
            contenders_.push_back(block);
    }
    choose_best_header();
}

}  // namespace bezant
