// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <vector>

#include "core/base/check.hpp"
#include "core/chain/block_tree.hpp"
#include "core/chain/fact_index.hpp"
#include "core/chain/indexed_coins.hpp"
#include "core/chain/tables/coin_table.hpp"
#include "core/chain/tables/transaction_table.hpp"
#include "core/ledger/block.hpp"

namespace bezant {

/// The transactions of each block whose body is in memory, in the block's order.
class BodyTable {
public:
    [[nodiscard]] bool contains(BlockIndex block) const {
        return block.value < bodies_.size() && bodies_[block.value] != nullptr;
    }
    /// The block's transactions. Its body must be in memory, and the span is valid as long as it
    /// is.
    [[nodiscard]] std::span<const TransactionIndex> operator[](BlockIndex block) const {
        return body_of(block).transactions;
    }
    /// Length of the encodings of the block's transactions. Its body must be in memory.
    [[nodiscard]] std::size_t bytes_of(BlockIndex block) const { return body_of(block).bytes; }
    /// The blocks whose bodies are in memory, in the order in which they were added.
    [[nodiscard]] std::span<const BlockIndex> blocks() const { return blocks_; }

    void add(BlockIndex block, std::vector<TransactionIndex> body, std::size_t bytes) {
        if (block.value >= bodies_.size()) bodies_.resize(block.value + std::size_t{1});
        bodies_[block.value] = std::make_unique<Body>(std::move(body), bytes);
        blocks_.push_back(block);
    }

    /// Forgets the bodies of the blocks for which `condition(block)` is true.
    template <class Condition>
    void forget_if(const Condition& condition) {
        std::erase_if(blocks_, [&](BlockIndex block) {
            if (!condition(block)) return false;
            bodies_[block.value].reset();
            return true;
        });
    }

private:
    struct Body {
        std::vector<TransactionIndex> transactions;
        std::size_t bytes = 0;
    };

    [[nodiscard]] const Body& body_of(BlockIndex block) const {
        CHECK(contains(block), "a body is in memory while it is read");
        return *bodies_[block.value];
    }

    std::vector<std::unique_ptr<Body>> bodies_;  ///< by block
    std::vector<BlockIndex> blocks_;
};

/// The facts that an archive has in memory. The tables refer to each other by index.
struct FactTables {
    /// Knows the genesis header only. `secret` is for the hashes of the tables.
    FactTables(const BlockHeader& genesis, std::uint64_t secret)
        : blocks(genesis), transactions(secret), coins(secret) {}

    BlockTree blocks;  ///< all headers
    TransactionTable transactions;
    CoinTable coins;
    BodyTable bodies;

    /// The coins after this block, which must have been found valid.
    [[nodiscard]] CoinsAtTip coins_at(BlockIndex tip) const {
        return CoinsAtTip{coins, blocks, tip};
    }

    /// Adds a block's body, whose transactions must be known.
    void add_body(BlockIndex block, std::vector<TransactionIndex> body);

    /// A copy of the block with all its transactions; its body must be in memory.
    [[nodiscard]] Block assemble(BlockIndex block) const;
};

}  // namespace bezant
