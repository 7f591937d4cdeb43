// SPDX-License-Identifier: Apache-2.0
// How an archive with a storage holds a window of its facts in memory.
//
// The storage has the coins as they are after the stored tip. Memory has every change that blocks
// from the window's edge to the stored tip made to coins. Before coins are asked about after any
// other block, the changes on its branch are loaded, back to where it leaves the stored chain
// (`load_coins_at`). So a coin that is not in memory was changed by none of these blocks, and is
// the same after each of them as after the stored tip.
#include <utility>
#include <vector>

#include "core/base/check.hpp"
#include "core/chain/archive.hpp"
#include "core/chain/forget_facts.hpp"
#include "core/ledger/reference.hpp"

namespace bezant {

BlockIndex Archive::recall(const BlockHeader& header, const Sums& sums) {
    const auto block = facts_.blocks.add(header);
    CHECK(block, "a block is recalled after its parent");
    headers_.mark_valid(*block);
    block_violations_.mark_valid(*block);
    if (block->value >= sums_.size()) sums_.resize(block->value + std::size_t{1});
    sums_[block->value] = sums;
    note_stored(*block);
    return *block;
}

void Archive::resume_above(BlockIndex tip) {
    stored_tip_ = tip;
    window_edge_ = tip;
    facts_.blocks.set_trunk(tip);
    note_stored(genesis_index);
    forget_buried(facts_.blocks[tip].height, {});
}

Block Archive::assemble(BlockIndex block) const {
    if (is_loaded(block) || !has_storage()) return facts_.assemble(block);
    auto stored = stored_->block(facts_.blocks[block].hash);
    CHECK(stored, "a storage keeps the blocks that it was given");
    return *std::move(stored);
}

void Archive::add_certificate(BlockIndex block, const Certificate& certificate) {
    if (!stored_bodies_.contains(block.value)) certificates_.try_emplace(block, certificate);
}

std::optional<Certificate> Archive::certificate(BlockIndex block) const {
    if (const auto found = certificates_.find(block); found != certificates_.end())
        return found->second;
    if (!parameters_.is_signed() || !has_storage()) return std::nullopt;
    return stored_->certificate(facts_.blocks[block].hash);
}

void Archive::load(BlockIndex block) {
    if (is_loaded(block)) return;
    CHECK(has_body(block), "only known bodies are loaded");
    const Block stored = assemble(block);
    std::vector<TransactionIndex> body;
    body.reserve(stored.transactions.size());
    for (const Transaction& transaction : stored.transactions)
        body.push_back(add_transaction(transaction));
    facts_.add_body(block, std::move(body));
}

std::vector<CoinIndex> Archive::load_coins_of(const PublicKeyHash& owner) {
    std::vector<CoinIndex> coins;
    stored_->each_coin([&](const OutPoint& outpoint, const Coin& coin) {
        if (coin.output.owner == owner) coins.push_back(name_coin(outpoint));
        return true;
    });
    return coins;
}

/// The index of a coin, which is read from the storage if it is there, and new otherwise.
CoinIndex Archive::name_coin(const OutPoint& outpoint) {
    const auto known = find_coin(outpoint);
    return known ? *known : facts_.coins.name(outpoint);
}

std::optional<CoinIndex> Archive::find_coin(const OutPoint& outpoint) {
    if (const auto known = facts_.coins.find(outpoint)) return known;
    const auto stored = stored_ == nullptr ? std::nullopt : stored_->coin(outpoint);
    if (!stored) return std::nullopt;
    const CoinIndex coin = facts_.coins.name(outpoint);
    facts_.coins.recall(coin, *stored, facts_.blocks.ancestor(stored_tip_, stored->height));
    return coin;
}

/// Loads the changes to coins that are needed to ask about coins after `tip`, a valid block. Costs
/// a step for each block that is not on the stored chain, and reads those blocks that are not in
/// memory.
void Archive::load_coins_at(BlockIndex tip) {
    if (stored_ == nullptr) return;
    const BlockTree& blocks = facts_.blocks;
    const BlockIndex fork = blocks.fork_point(tip, stored_tip_);
    while (blocks[window_edge_].height > blocks[fork].height) {
        load(window_edge_);
        load_coins_spent_by(window_edge_);
        record_coin_changes(window_edge_);
        window_edge_ = blocks[window_edge_].parent;
    }
    // A download has up to 2,000 blocks above the stored tip. If each visited them all, empty
    // blocks would take 1.3 times as long.
    const BlockIndex done = last_loaded_.first == fork ? last_loaded_.second : fork;
    last_loaded_ = {fork, tip};
    for (BlockIndex block = tip; block != fork && block != done; block = blocks[block].parent) {
        if (recorded_blocks_.contains(block.value)) continue;
        load(block);
        record_coin_changes(block);
    }
}

/// Loads the coins that an ancestor of the stored tip spent. They are no longer among the coins of
/// the storage, which keeps them with the block.
void Archive::load_coins_spent_by(BlockIndex block) {
    const auto spent = stored_->spent_by(facts_.blocks[block].hash);
    CHECK(spent, "a storage keeps the coins that its chain spent");
    for (const SpentCoin& each : *spent) {
        const CoinIndex coin = facts_.coins.name(each.outpoint);
        const BlockIndex creator = facts_.blocks.ancestor(block, each.coin.height);
        if (facts_.coins.output(coin) == nullptr) facts_.coins.recall(coin, each.coin, creator);
        facts_.coins.add_creator(coin, creator);
    }
}

BlockEffect Archive::effect_of(BlockIndex block) const {
    BlockEffect effect;
    const Height height = facts_.blocks[block].height;
    std::size_t inputs = 0;
    std::size_t outputs = 0;
    for (const TransactionIndex index : body(block)) {
        inputs += facts_.transactions[index].spends.size();
        outputs += facts_.transactions[index].creates.size();
    }
    effect.spent.reserve(inputs);
    effect.created.reserve(outputs);
    for (const TransactionIndex index : body(block)) {
        const TransactionFact& fact = facts_.transactions[index];
        const Transaction& transaction = fact.transaction;
        for (std::size_t i = 0; i < fact.spends.size(); ++i) {
            const CoinLookup spent = facts_.coins.at(fact.spends[i], block, facts_.blocks);
            effect.spent.push_back(
                {.outpoint = transaction.inputs[i].previous, .coin = spent.coin});
        }
        const bool of_coinbase = transaction.is_coinbase() && block != genesis_index;
        for (std::uint32_t i = 0; i < transaction.outputs.size(); ++i) {
            effect.created.push_back({.outpoint = facts_.coins.outpoint(fact.creates[i]),
                                      .coin = {.output = output_stored_for(transaction, i),
                                               .height = height,
                                               .coinbase = of_coinbase}});
        }
    }
    const Sums& money = sums(block);
    effect.fees = money.fees;
    effect.issued = money.issued;
    effect.destroyed = money.destroyed;
    return effect;
}

void Archive::forget_buried(Height height, const HeldFacts& held) {
    CHECK(has_storage(), "an archive without a storage forgets by forget_settled");
    CHECK(height <= facts_.blocks[stored_tip_].height, "blocks above the stored tip stay");
    const BlockIndex edge = facts_.blocks.ancestor(stored_tip_, height);
    if (facts_.blocks[edge].height > facts_.blocks[window_edge_].height) window_edge_ = edge;
    last_loaded_ = {no_block, no_block};
    facts_.bodies.forget_if([&](BlockIndex block) {
        if (facts_.blocks[block].height > height) return false;
        // A proposal that has lost its rounds is valid, but is never stored.
        const bool has_lost =
            parameters_.is_signed() && !facts_.blocks.is_ancestor(block, stored_tip_);
        const bool may_go = block_violations_.is_valid(block)
                                ? has_lost || stored_bodies_.contains(block.value)
                                : !held.holds(block);
        if (may_go) recorded_blocks_.erase(block.value);
        return may_go;
    });
    forget_all_but(with_dependencies(facts_, held), facts_);
}

}  // namespace bezant
