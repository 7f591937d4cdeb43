// SPDX-License-Identifier: Apache-2.0
// Choice of the coins that a payment spends: confirmed ones or also waiting change, as far as the
// pool allows chains of payments.
#include <algorithm>

#include "core/base/check.hpp"
#include "core/mempool/chain_limits.hpp"
#include "node/wallet/live_wallet.hpp"

namespace bezant::node {

namespace {

SendError error_of(keys::ChoiceError error) {
    switch (error) {
        case keys::ChoiceError::out_of_range:
            return SendError::out_of_range;
        case keys::ChoiceError::insufficient_funds:
            return SendError::insufficient_funds;
        case keys::ChoiceError::too_many_coins:
            return SendError::too_many_coins;
        case keys::ChoiceError::fee_above_amount:
            return SendError::fee_above_amount;
        case keys::ChoiceError::fee_too_high:
            return SendError::fee_too_high;
    }
    CHECK(false, "every error of a choice is listed above");
}

/// Returns the sum of all outputs, or nothing if an amount is 0 or the sum overflows. An order to
/// pay everything has no amount.
std::optional<Amount> whole_amount(const SendOrder& order) {
    if (order.meaning != keys::AmountMeaning::paid && order.outputs.size() != 1)
        return std::nullopt;
    if (order.meaning == keys::AmountMeaning::all) return Amount{};
    std::optional<Amount> sum{Amount{}};
    for (const Output& output : order.outputs) {
        if (output.amount == Amount{}) return std::nullopt;
        sum = checked_add(*sum, output.amount);
        if (!sum) return std::nullopt;
    }
    return sum;
}

/// Adds change to the confirmed coins while this object exists: as much as one payment may spend.
class Offer {
public:
    Offer(FreeCoins& coins, const Mempool& pool) : coins_(coins), pool_(pool) {}
    Offer(const Offer&) = delete;
    Offer& operator=(const Offer&) = delete;
    ~Offer() {
        for (const OutPoint& coin : offered_) coins_.withdraw(coin);
    }

    /// Adds a coin of change. Returns false if a payment of all these coins would depend on too
    /// many others.
    bool add(const keys::SpentCoin& coin) {
        const auto parent = pool_.find(coin.coin.transaction);
        if (!parent) return false;
        parents_.push_back(*parent);
        if (is_within_chain_limits(parents_, pool_)) {
            add_unchecked(coin);
            return true;
        }
        parents_.pop_back();
        return false;
    }
    void add_unchecked(const keys::SpentCoin& coin) {
        coins_.offer(coin);
        offered_.push_back(coin.coin);
    }

private:
    FreeCoins& coins_;
    const Mempool& pool_;
    std::vector<TransactionIndex> parents_;
    std::vector<OutPoint> offered_;
};

/// Returns the change that is in the pool, sorted by the number of payments that it depends on.
std::vector<keys::SpentCoin> by_ancestors(const FreeCoins& coins, const Mempool& pool) {
    std::vector<std::pair<std::size_t, keys::SpentCoin>> counted;
    for (const keys::SpentCoin& coin : coins.change())
        if (const auto parent = pool.find(coin.coin.transaction))
            counted.emplace_back(pool.ancestors(*parent).size(), coin);
    std::ranges::stable_sort(counted, {}, [](const auto& each) { return each.first; });
    std::vector<keys::SpentCoin> sorted;
    for (const auto& [count, coin] : counted) sorted.push_back(coin);
    return sorted;
}

/// Adds one coin after another until they are enough to pay.
template <class Coins>
std::optional<keys::CoinChoice> choose_among(const Coins& change, FreeCoins& coins,
                                             const Mempool& pool, const keys::ChoiceOrder& order,
                                             Random& random) {
    Offer offer{coins, pool};
    for (const keys::SpentCoin& coin : change) {
        if (!offer.add(coin) || coins.confirmed().sum() < order.amount) continue;
        if (auto choice = keys::choose_coins(coins.confirmed(), order, random))
            return std::move(*choice);
    }
    return std::nullopt;
}

/// Chooses all coins, or nothing if one payment cannot spend all of the change.
std::optional<keys::CoinChoice> choose_all(FreeCoins& coins, const Mempool& pool,
                                           const keys::ChoiceOrder& order, Random& random) {
    Offer offer{coins, pool};
    for (const keys::SpentCoin& coin : coins.change())
        if (!offer.add(coin)) return std::nullopt;
    auto choice = keys::choose_coins(coins.confirmed(), order, random);
    return choice ? std::optional{std::move(*choice)} : std::nullopt;
}

template <class Coins>
Amount payable_of(const Coins& change, FreeCoins& coins, const Mempool& pool,
                  const keys::ChoiceOrder& order) {
    Offer offer{coins, pool};
    for (const keys::SpentCoin& coin : change) offer.add(coin);
    return keys::payable_max(coins.confirmed(), order);
}

}  // namespace

keys::ChoiceOrder LiveWallet::choice_order(const SendOrder& order, Amount amount) const {
    return {.amount = amount,
            .output_count = order.outputs.size(),
            .units_per_byte = order.units_per_byte,
            .transaction_bytes_max = archive_.parameters().transaction_bytes_max,
            .fee_max = order.fee_max,
            .meaning = order.meaning};
}

Result<keys::CoinChoice, SendError> LiveWallet::choose(const SendOrder& order, Random& random) {
    if (!is_complete()) return unexpected{SendError::scanning};
    const auto amount = whole_amount(order);
    if (!amount) return unexpected{SendError::out_of_range};
    const keys::ChoiceOrder wanted = choice_order(order, *amount);
    if (wanted.meaning == keys::AmountMeaning::all && free_.change().size() > 0)
        return choose_with_change(wanted, SendError::insufficient_funds, random);
    auto choice = keys::choose_coins(free_.confirmed(), wanted, random);
    if (choice) return std::move(*choice);
    return choose_with_change(wanted, error_of(choice.error()), random);
}

/// Tries the most valuable change first, so that usually one coin is enough. If that fails, tries
/// the change that depends on the fewest payments, of which most can be spent together.
Result<keys::CoinChoice, SendError> LiveWallet::choose_with_change(const keys::ChoiceOrder& order,
                                                                   SendError without,
                                                                   Random& random) {
    if (participant_ == nullptr || free_.change().size() == 0) return unexpected{without};
    const Mempool& pool = participant_->mempool();
    std::optional<keys::CoinChoice> choice;
    if (order.meaning == keys::AmountMeaning::all) {
        choice = choose_all(free_, pool, order, random);
    } else {
        choice = choose_among(free_.change(), free_, pool, order, random);
        if (!choice) choice = choose_among(by_ancestors(free_, pool), free_, pool, order, random);
    }
    if (choice) return std::move(*choice);
    Offer unchecked{free_, pool};
    for (const keys::SpentCoin& coin : free_.change()) unchecked.add_unchecked(coin);
    const auto later = keys::choose_coins(free_.confirmed(), order, random);
    return unexpected{later ? SendError::chain_too_long : error_of(later.error())};
}

Amount LiveWallet::payable(const SendOrder& order) {
    const keys::ChoiceOrder wanted = choice_order(order, {});
    if (participant_ == nullptr) return keys::payable_max(free_.confirmed(), wanted);
    const Mempool& pool = participant_->mempool();
    return std::max(payable_of(free_.change(), free_, pool, wanted),
                    payable_of(by_ancestors(free_, pool), free_, pool, wanted));
}

}  // namespace bezant::node
