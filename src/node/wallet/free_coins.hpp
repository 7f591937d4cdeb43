// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <span>

#include "core/keys/coins_by_amount.hpp"
#include "node/wallet/wallet_meaning.hpp"

namespace bezant::node {

/// The coins that a wallet can spend in the next block and that none of its own waiting payments
/// spends, in the order in which they are chosen.
///
/// It is updated from the changes in the wallet's books. A payment costs O(log n) for each coin
/// that it spends or creates. A block costs the same for each coin that it changes, and a pass over
/// all waiting payments.
class FreeCoins {
public:
    /// Starts empty; call `read_all`. The books and the keyring must outlive this object.
    FreeCoins(const WalletBooks& books, const keys::Keyring& keyring, std::uint64_t maturity)
        : books_(books), keyring_(keyring), maturity_(maturity) {}

    /// Confirmed coins that are mature in the next block.
    [[nodiscard]] const keys::CoinsByAmount& confirmed() const { return confirmed_; }
    /// Change of the wallet's own waiting payments.
    [[nodiscard]] const keys::CoinsByAmount& change() const { return change_; }

    /// Adds a coin of change to the confirmed coins, so that coins can be chosen among both, until
    /// `withdraw`.
    void offer(const keys::SpentCoin& change) { confirmed_.insert(change); }
    void withdraw(const OutPoint& change) { confirmed_.erase(change); }

    /// Reads all coins from the books. `next` is the height of the next block.
    void read_all(Height next);
    /// Updates these coins, which were confirmed or spent, and everything that depends on waiting
    /// payments.
    void follow(std::span<const OutPoint> changed, Height next);
    /// Adds a new waiting payment.
    void add(const PendingPayment& payment);

private:
    void read_waiting();
    void add_change(const PendingPayment& payment);
    void release_mature();
    void update_coin(const OutPoint& outpoint);

    const WalletBooks& books_;
    const keys::Keyring& keyring_;
    std::uint64_t maturity_;
    std::uint64_t next_ = 0;
    keys::CoinsByAmount confirmed_;
    keys::CoinsByAmount change_;
    std::set<OutPoint> spent_;  ///< by waiting payments
    /// Immature coins, by the height from which they can be spent.
    std::multimap<std::uint64_t, OutPoint> immature_;
};

}  // namespace bezant::node
