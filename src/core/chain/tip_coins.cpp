// SPDX-License-Identifier: Apache-2.0
#include "core/chain/tip_coins.hpp"

#include "core/base/check.hpp"

namespace bezant {

CoinLookup TipCoins::find(const OutPoint& outpoint) const {
    const auto found = coins_.find(outpoint);
    if (found != coins_.end()) return found->second;
    const bool is_spent = spent_for_good_.contains(OutPointHasher{}(outpoint));
    return {.state = is_spent ? CoinState::spent : CoinState::unknown, .coin = {}};
}

// A block may spend a coin that it creates, so all coins are created before any is spent. Undoing
// is in the opposite order.
void TipCoins::connect(const BlockEffect& effect) {
    for (const SpentCoin& created : effect.created) create(created);
    for (const SpentCoin& spent : effect.spent) spend(spent);
}

void TipCoins::connect_for_good(const BlockEffect& effect) {
    connect(effect);
    for (const SpentCoin& spent : effect.spent) {
        coins_.erase(spent.outpoint);
        spent_for_good_.insert(OutPointHasher{}(spent.outpoint));
    }
    spent_count_ -= effect.spent.size();
}

void TipCoins::disconnect(const BlockEffect& effect) {
    for (const SpentCoin& spent : effect.spent) restore(spent);
    for (const SpentCoin& created : effect.created) remove(created);
}

void TipCoins::create(const SpentCoin& created) {
    const CoinLookup fresh{.state = CoinState::unspent, .coin = created.coin};
    const bool is_new = coins_.emplace(created.outpoint, fresh).second;
    CHECK(is_new, "a chain creates each coin only once");
    unspent_sum_.value += created.coin.output.amount.value;
}

void TipCoins::spend(const SpentCoin& spent) {
    CoinLookup& coin = coin_in(spent.outpoint, CoinState::unspent);
    coin.state = CoinState::spent;
    ++spent_count_;
    unspent_sum_.value -= coin.coin.output.amount.value;
}

void TipCoins::restore(const SpentCoin& spent) {
    CoinLookup& coin = coin_in(spent.outpoint, CoinState::spent);
    coin.state = CoinState::unspent;
    --spent_count_;
    unspent_sum_.value += coin.coin.output.amount.value;
}

void TipCoins::remove(const SpentCoin& created) {
    unspent_sum_.value -= coin_in(created.outpoint, CoinState::unspent).coin.output.amount.value;
    coins_.erase(created.outpoint);
}

CoinLookup& TipCoins::coin_in(const OutPoint& outpoint, CoinState state) {
    const auto found = coins_.find(outpoint);
    CHECK(found != coins_.end(), "valid blocks spend coins that exist");
    CHECK(found->second.state == state, "effects are applied and undone in the order of the chain");
    return found->second;
}

BlockEffect genesis_effect(const Block& genesis) {
    BlockEffect effect;
    std::uint64_t allocation = 0;
    for (const Transaction& transaction : genesis.transactions) {
        const TransactionId id = transaction_id(transaction);
        for (std::uint32_t i = 0; i < transaction.outputs.size(); ++i) {
            const Output& output = transaction.outputs[i];
            effect.created.push_back({.outpoint = {.transaction = id, .index = i},
                                      .coin = {.output = output, .height = Height{0}}});
            allocation += output.amount.value;
        }
    }
    effect.issued = Amount{allocation};
    return effect;
}

}  // namespace bezant
