// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>

#include "core/chain/block_tree.hpp"
#include "core/chain/indexed_coins.hpp"
#include "core/chain/tables/body_table.hpp"
#include "core/chain/tables/coin_table.hpp"
#include "core/chain/tables/transaction_table.hpp"
#include "core/ledger/block.hpp"

namespace bezant {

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
