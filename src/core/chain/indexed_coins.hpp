// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/chain/tables/coin_table.hpp"
#include "core/rules/coin_view.hpp"

namespace bezant {

/// The coins at one point of the ledger, by index: after a block, or after a block and the payments
/// of a mempool. Answers must not change while it is in use.
class IndexedCoins {
public:
    IndexedCoins() = default;
    IndexedCoins(const IndexedCoins&) = delete;
    IndexedCoins& operator=(const IndexedCoins&) = delete;
    virtual ~IndexedCoins() = default;

    /// The state of the coin. A coin that an unconfirmed payment creates has the height of the next
    /// block.
    [[nodiscard]] virtual CoinLookup at(CoinIndex coin) const = 0;
};

/// The coins after a valid block. It copies nothing: the tables must outlive it.
class CoinsAtTip final : public IndexedCoins {
public:
    CoinsAtTip(const CoinTable& coins, const BlockTree& blocks, BlockIndex tip)
        : coins_(coins), blocks_(blocks), tip_(tip) {}

    [[nodiscard]] CoinLookup at(CoinIndex coin) const override {
        return coins_.at(coin, tip_, blocks_);
    }

private:
    const CoinTable& coins_;
    const BlockTree& blocks_;
    BlockIndex tip_;
};

/// Lets the rules, which name coins by outpoint, read coins by index. The table and the coins must
/// outlive it.
class CoinTableView final : public CoinView {
public:
    CoinTableView(const CoinTable& table, const IndexedCoins& coins)
        : table_(table), coins_(coins) {}

    [[nodiscard]] CoinLookup find(const OutPoint& outpoint) const override {
        const auto coin = table_.find(outpoint);
        return coin ? coins_.at(*coin) : CoinLookup{};
    }

private:
    const CoinTable& table_;
    const IndexedCoins& coins_;
};

}  // namespace bezant
