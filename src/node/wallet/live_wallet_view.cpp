// SPDX-License-Identifier: Apache-2.0
// Balance, coins and history.
#include <algorithm>

#include "core/base/check.hpp"
#include "node/wallet/live_wallet.hpp"

namespace bezant::node {

std::string_view to_text(Shortfall shortfall) {
    switch (shortfall) {
        case Shortfall::blocks_unread:
            return "there may be more money: blocks are still being read; ask again later";
        case Shortfall::keys_locked:
            return "there may be more money: keys are missing that this wallet may have used; "
                   "unlock it with walletpassphrase to find them";
        case Shortfall::keys_unknown:
            return "there may be more money: keys are missing that this wallet may have used, and "
                   "it has no secret; unlock the wallet that it was exported from, and export it "
                   "again";
    }
    CHECK(false, "every shortfall has a text");
}

std::optional<Shortfall> LiveWallet::shortfall() const {
    if (!is_complete()) return Shortfall::blocks_unread;
    if (!keyring_.lacks_keys()) return std::nullopt;
    return file_.secret ? Shortfall::keys_locked : Shortfall::keys_unknown;
}

std::vector<UnspentCoin> LiveWallet::unspent() const {
    const auto waiting = this->waiting();
    std::set<OutPoint> reserved;
    for (const auto& [id, pending] : waiting)
        for (const Input& input : pending->transaction.inputs) reserved.insert(input.previous);
    std::map<OutPoint, UnspentCoin> coins;
    const auto add_coin = [&](const OutPoint& outpoint, const Output& output) -> UnspentCoin& {
        return coins[outpoint] = {.outpoint = outpoint,
                                  .output = output,
                                  .path = *keyring_.path_of(output.owner),
                                  .is_reserved = reserved.contains(outpoint)};
    };
    const std::uint32_t end = next_height().value;
    const std::uint64_t maturity = archive_.parameters().coinbase_maturity;
    for (const auto& [outpoint, coin] : books_.coins) {
        UnspentCoin& added = add_coin(outpoint, coin.output);
        added.confirmations = end - coin.height.value;
        // Mature in the next block, by the rule immature_coinbase.
        added.is_mature = !coin.coinbase || end >= coin.height.value + maturity;
    }
    for (const auto& [id, pending] : waiting) {
        for (std::uint32_t i = 0; i < pending->transaction.outputs.size(); ++i) {
            const Output& output = pending->transaction.outputs[i];
            if (!is_ours(output, keyring_)) continue;
            UnspentCoin& added = add_coin({id, i}, output);
            added.is_change = pending->payment.kind == PaymentKind::ours;
            added.can_be_built_on = !added.is_reserved && can_be_built_on(*pending);
        }
    }
    std::vector<UnspentCoin> list;
    for (const auto& [outpoint, coin] : coins) list.push_back(coin);
    return list;
}

WalletBalance LiveWallet::balance() const {
    WalletBalance balance;
    for (const UnspentCoin& coin : unspent()) {
        if (coin.is_reserved) continue;
        Amount& sum = coin.confirmations == 0
                          ? (coin.is_change ? balance.waiting_change : balance.waiting_incoming)
                          : (coin.is_mature ? balance.spendable : balance.immature);
        add(sum, coin.output.amount);
    }
    return balance;
}

std::vector<HistoryItem> LiveWallet::unconfirmed() const {
    const auto waiting = this->waiting();
    const std::set<TransactionId> dead = dead_among(books_.pending);
    std::vector<HistoryItem> items;
    for (const auto& [id, pending] : books_.pending) {
        if (dead.contains(id)) {
            items.push_back({.payment = pending.payment,
                             .status = PaymentStatus::lost,
                             .rivals = pending.rivals});
        } else if (waiting.contains(id)) {
            items.push_back({.payment = pending.payment, .status = PaymentStatus::waiting});
        }
    }
    std::ranges::stable_sort(items, std::greater{},
                             [](const HistoryItem& item) { return item.payment.time; });
    return items;
}

HistoryItem LiveWallet::confirmed(const LedgerLocation& location,
                                  const WalletPayment& payment) const {
    return {.payment = payment,
            .status = PaymentStatus::confirmed,
            .confirmations = next_height().value - location.height.value,
            .height = location.height,
            .position = location.position};
}

std::vector<HistoryItem> LiveWallet::history(std::size_t count, std::size_t skip) const {
    std::vector<HistoryItem> items;
    const auto take = [&](HistoryItem item) {
        if (skip > 0) {
            --skip;
        } else if (items.size() < count) {
            items.push_back(std::move(item));
        }
    };
    for (HistoryItem& item : unconfirmed()) take(std::move(item));
    for (auto entry = books_.history.rbegin();
         entry != books_.history.rend() && items.size() < count; ++entry)
        take(confirmed(entry->first, entry->second));
    return items;
}

std::optional<HistoryItem> LiveWallet::find(const TransactionId& id) const {
    for (HistoryItem& item : unconfirmed())
        if (item.payment.id == id) return std::move(item);
    const auto found = std::ranges::find_if(
        books_.history, [&](const auto& entry) { return entry.second.id == id; });
    if (found == books_.history.end()) return std::nullopt;
    return confirmed(found->first, found->second);
}

const Transaction* LiveWallet::unconfirmed_transaction(const TransactionId& id) const {
    const auto found = books_.pending.find(id);
    return found == books_.pending.end() ? nullptr : &found->second.transaction;
}

}  // namespace bezant::node
