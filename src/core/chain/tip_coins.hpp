// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/unordered/unordered_flat_map.hpp>
#include <boost/unordered/unordered_flat_set.hpp>
#include <cstddef>

#include "core/rules/block_rules.hpp"
#include "core/rules/coin_view.hpp"

namespace bezant {

/// The coins after one block, for users that follow a single chain, such as the check of a ledger
/// file. It moves to a child by applying the child's effect, and back by undoing it. Spent coins
/// are kept, to tell a double spend from a coin that never existed.
class TipCoins final : public CoinView {
public:
    [[nodiscard]] CoinLookup find(const OutPoint& outpoint) const override;

    /// Moves to a child of the present block. `effect` must be what check_block returned for it on
    /// these coins. Linear in the effect.
    void connect(const BlockEffect& effect);

    /// Like connect, for a block that is never disconnected. Of each coin that it spends only a
    /// hash is kept, so `find` gives the state without the coin. If the hash of an unknown outpoint
    /// equals one of these, it is called spent, which refuses a payment just as well.
    void connect_for_good(const BlockEffect& effect);

    /// Moves back to the parent of the present block, whose effect this is.
    void disconnect(const BlockEffect& effect);

    // Numbers of coins.
    [[nodiscard]] std::size_t unspent_count() const { return coins_.size() - spent_count_; }
    [[nodiscard]] std::size_t spent_count() const { return spent_count_ + spent_for_good_.size(); }
    /// The sum of the unspent coins.
    [[nodiscard]] Amount unspent_sum() const { return unspent_sum_; }

private:
    void create(const SpentCoin& created);
    void spend(const SpentCoin& spent);
    void remove(const SpentCoin& created);
    void restore(const SpentCoin& spent);
    /// The coin, which must exist and be in this state.
    CoinLookup& coin_in(const OutPoint& outpoint, CoinState state);

    boost::unordered_flat_map<OutPoint, CoinLookup, OutPointHasher> coins_;
    boost::unordered_flat_set<std::size_t> spent_for_good_;  ///< hashes of outpoints
    std::size_t spent_count_ = 0;
    Amount unspent_sum_;
};

/// The effect of the genesis block on an empty ledger: its outputs become coins of height 0.
[[nodiscard]] BlockEffect genesis_effect(const Block& genesis);

}  // namespace bezant
