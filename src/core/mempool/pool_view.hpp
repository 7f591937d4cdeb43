// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/chain/archive.hpp"
#include "core/chain/indexed_coins.hpp"
#include "core/ledger/reference.hpp"
#include "core/mempool/pool_graph.hpp"

namespace bezant {

/// The coins after a tip, and those that payments of the pool create. Coins that these spend count
/// as unspent, and their ids as unused, since conflicts are looked for after a payment was found
/// valid.
class PoolView final : public IndexedCoins {
public:
    PoolView(const Archive& archive, const PoolGraph& graph, BlockIndex tip)
        : archive_(archive), graph_(graph), tip_(tip) {}

    [[nodiscard]] Height next_height() const { return next(archive_.blocks()[tip_].height); }

    [[nodiscard]] CoinLookup at(CoinIndex coin) const override {
        const CoinLookup confirmed = archive_.coins().at(coin, tip_, archive_.blocks());
        if (confirmed.state != CoinState::unknown || !graph_.creator(coin) ||
            is_id_coin(archive_.coins().outpoint(coin)))
            return confirmed;
        return {CoinState::unspent, {*archive_.coins().output(coin), next_height(), false}};
    }

private:
    const Archive& archive_;
    const PoolGraph& graph_;
    BlockIndex tip_;
};

}  // namespace bezant
