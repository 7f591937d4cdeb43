// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <map>
#include <vector>

#include "tests/support/block_builder.hpp"
#include "tests/support/coin_map.hpp"
#include "tests/support/payment_on_coins.hpp"

namespace bezant::test {

/// Makes blocks on any branch from given payments, and keeps the coins after each block.
class Branches {
public:
    /// The network's target must be fixed.
    explicit Branches(const Parameters& parameters) : parameters_(parameters) {
        Grown genesis{.block = parameters.genesis, .height = {}, .coins = {}};
        genesis.coins.add_outputs(genesis.block.transactions.front(), Height{}, false);
        grown_.emplace(parameters.genesis_hash, std::move(genesis));
    }

    /// Makes a block on `parent` with those of the offered payments that are valid there. Its
    /// coinbase pays the subsidy to `payee` and claims no fees. Each block has another time, so
    /// that no two are equal.
    BlockHash grow(const BlockHash& parent, const std::vector<Transaction>& offered,
                   const PublicKeyHash& payee) {
        const Height height = next(grown_.at(parent).height);
        CoinMap coins = grown_.at(parent).coins;
        Block block;
        block.header.previous = parent;
        block.header.time = parameters_.genesis.header.time + ++clock_;
        block.header.target = parameters_.target_limit;
        block.transactions.push_back(
            make_coinbase(height, miner_, {{subsidy_at(height, parameters_), payee}}));
        for (const Transaction& payment : offered)
            if (take(coins, payment, height)) block.transactions.push_back(payment);
        coins.add_outputs(block.transactions.front(), height, true);
        seal(block, miner_, parameters_);
        const BlockHash hash = block_hash(block.header);
        grown_.emplace(
            hash, Grown{.block = std::move(block), .height = height, .coins = std::move(coins)});
        return hash;
    }

    [[nodiscard]] const Block& block(const BlockHash& hash) const { return grown_.at(hash).block; }
    [[nodiscard]] Height height(const BlockHash& hash) const { return grown_.at(hash).height; }
    /// The ancestor this many blocks before a block, or the genesis block.
    [[nodiscard]] BlockHash ancestor(BlockHash hash, std::size_t back) const {
        for (; back > 0 && height(hash) > Height{}; --back) hash = block(hash).header.previous;
        return hash;
    }
    /// The blocks from genesis to this one.
    [[nodiscard]] std::vector<const Block*> chain(const BlockHash& tip) const {
        std::vector<const Block*> blocks{&block(tip)};
        while (blocks.front()->header.previous != BlockHash{})
            blocks.insert(blocks.begin(), &block(blocks.front()->header.previous));
        return blocks;
    }

private:
    struct Grown {
        Block block;
        Height height;
        CoinMap coins;  ///< after the block
    };

    bool take(CoinMap& coins, const Transaction& payment, Height height) const {
        if (!check_on_coins(payment, height, coins, parameters_, verifier_)) return false;
        for (const Input& input : payment.inputs) coins.spend(input.previous);
        coins.add_outputs(payment, height, false);
        return true;
    }

    const Parameters& parameters_;
    const Person miner_{"miner"};
    mutable DirectVerifier verifier_;
    std::uint32_t clock_ = 0;
    std::map<BlockHash, Grown> grown_;
};

}  // namespace bezant::test
