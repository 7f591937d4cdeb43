// SPDX-License-Identifier: Apache-2.0
#include "wallet/keys/coin_choice.hpp"

#include <algorithm>
#include <boost/unordered/unordered_flat_map.hpp>
#include <optional>

#include "core/base/check.hpp"
#include "core/base/phrase.hpp"
#include "wallet/keys/branch_and_bound.hpp"

namespace bezant::keys {

namespace {

/// The largest number of inputs whose count takes one byte. Up to here each input adds the same to
/// the fee.
constexpr std::size_t small_count_max = 252;

/// Limits the crumbs that a payment draws, so that a sender of crumbs cannot make payments large.
constexpr std::size_t drawn_crumbs_max = 20;

void add(Amount& sum, Amount amount) { sum = at_most_largest(Wide{sum.value} + amount.value); }

/// Computes what a transaction for this order costs.
class Prices {
public:
    explicit Prices(const ChoiceOrder& order) : order_(order) {}

    [[nodiscard]] bool fits(std::size_t inputs, std::size_t change_outputs) const {
        return bytes(inputs, change_outputs) <= order_.transaction_bytes_max;
    }
    /// Returns the fee at the order's rate.
    [[nodiscard]] Amount fee(std::size_t inputs, std::size_t change_outputs) const {
        return Amount{order_.units_per_byte * bytes(inputs, change_outputs)};
    }
    /// Returns the value that this many coins must have.
    [[nodiscard]] Amount needed(std::size_t inputs, std::size_t change_outputs) const {
        const Amount on_top = takes_fee_from_amount() ? Amount{} : fee(inputs, change_outputs);
        return Amount{order_.amount.value + on_top.value};
    }
    /// Returns what the payees receive, or zero if the fee is more than the amount.
    [[nodiscard]] Amount paid(std::size_t inputs, std::size_t change_outputs) const {
        if (!takes_fee_from_amount()) return order_.amount;
        return checked_subtract(order_.amount, fee(inputs, change_outputs)).value_or(Amount{});
    }
    /// Returns by how much each input raises the needed value.
    [[nodiscard]] std::uint64_t needed_each() const {
        return takes_fee_from_amount() ? 0 : input_bytes * order_.units_per_byte;
    }

private:
    [[nodiscard]] bool takes_fee_from_amount() const {
        return order_.meaning != AmountMeaning::paid;
    }
    [[nodiscard]] std::size_t bytes(std::size_t inputs, std::size_t change_outputs) const {
        return encoded_size_of_transaction(inputs, order_.output_count + change_outputs);
    }

    const ChoiceOrder& order_;
};

/// Returns positions in random order, one at a time. It performs the steps of a Fisher-Yates
/// shuffle but stores only the items that moved.
class RandomPositions {
public:
    RandomPositions(std::size_t count, Random& random) : count_(count), random_(random) {}

    /// Returns the next position. There must be one left.
    std::size_t next() {
        const std::size_t drawn = drawn_ + static_cast<std::size_t>(random_.below(count_ - drawn_));
        const std::size_t position = at(drawn);
        moved_[drawn] = at(drawn_++);
        return position;
    }

private:
    [[nodiscard]] std::size_t at(std::size_t position) const {
        const auto found = moved_.find(position);
        return found == moved_.end() ? position : found->second;
    }

    std::size_t count_;
    Random& random_;
    std::size_t drawn_ = 0;
    boost::unordered_flat_map<std::size_t, std::size_t> moved_;
};

/// Returns how many coins are worth more than the fee of spending them.
std::size_t worthwhile_among(const CoinsByAmount& coins, const ChoiceOrder& order) {
    return coins.count_above(Amount{input_bytes * order.units_per_byte});
}

/// Has the three strategies of `choose_coins`. It relies on the order of `coins`, largest first:
/// the first `worthwhile_` of them are worth more than the fee of spending them.
class Chooser {
public:
    Chooser(const CoinsByAmount& coins, const ChoiceOrder& order, Random& random)
        : coins_(coins),
          order_(order),
          random_(random),
          prices_(order),
          worthwhile_(worthwhile_among(coins, order)) {}

    [[nodiscard]] std::optional<CoinChoice> without_change() const;
    [[nodiscard]] std::optional<CoinChoice> at_random();
    [[nodiscard]] Result<CoinChoice, ChoiceError> largest() const;

private:
    [[nodiscard]] Amount change_of(std::size_t inputs, Amount sum) const;
    [[nodiscard]] Result<CoinChoice, ChoiceError> choice_of(std::vector<SpentCoin> coins,
                                                            Amount sum, Amount change) const;

    const CoinsByAmount& coins_;
    const ChoiceOrder& order_;
    Random& random_;
    Prices prices_;
    std::size_t worthwhile_;
};

/// Returns the change, or zero if it would be dust.
Amount Chooser::change_of(std::size_t inputs, Amount sum) const {
    const auto change = checked_subtract(sum, prices_.needed(inputs, 1));
    return change && *change >= dust_limit(order_.units_per_byte) ? *change : Amount{};
}

/// Returns a choice of these coins, whose remaining value is the fee, or the reason why they cannot
/// be used.
Result<CoinChoice, ChoiceError> Chooser::choice_of(std::vector<SpentCoin> coins, Amount sum,
                                                   Amount change) const {
    const std::size_t count = coins.size();
    const std::size_t change_outputs = change > Amount{} ? 1 : 0;
    if (!prices_.fits(count, change_outputs)) return unexpected{ChoiceError::too_many_coins};
    const Amount paid = prices_.paid(count, change_outputs);
    if (paid == Amount{}) return unexpected{ChoiceError::fee_above_amount};
    const auto fee = checked_subtract(sum, Amount{paid.value + change.value});
    CHECK(fee, "the chosen coins are worth what is needed");
    if (*fee > order_.fee_max) return unexpected{ChoiceError::fee_too_high};
    return CoinChoice{.coins = std::move(coins), .paid = paid, .fee = *fee, .change = change};
}

/// Searches for coins that pay the order so nearly that change would cost more than their excess.
/// Each coin counts with its amount less the fee of its input. These values must sum to at least
/// `low`, which is the amount and the fee for all but the inputs, and to at most `high`. No fee is
/// counted if the payees bear it. The coins before `first` exceed `high` on their own.
std::optional<CoinChoice> Chooser::without_change() const {
    const std::uint64_t needed_each = prices_.needed_each();
    const std::uint64_t low = prices_.needed(0, 0).value;
    const std::uint64_t high = low + cost_of_change(order_.units_per_byte).value;
    const std::size_t first = coins_.count_above(Amount{high + needed_each});
    const std::size_t last = std::min(worthwhile_, first + searched_coins_max);
    if (first >= last) return std::nullopt;
    std::vector<std::uint64_t> values;
    for (auto coin = coins_.from(first); values.size() < last - first; ++coin)
        values.push_back(coin->output.amount.value - needed_each);
    const auto positions = least_sum_within(values, {low, high, small_count_max});
    if (!positions) return std::nullopt;
    std::vector<SpentCoin> coins;
    Amount sum;
    for (const std::size_t position : *positions) {
        coins.push_back(coins_[first + position]);
        add(sum, coins.back().output.amount);
    }
    auto choice = choice_of(std::move(coins), sum, {});
    return choice ? std::optional{std::move(*choice)} : std::nullopt;
}

/// Draws random coins until they pay the order and leave change that is not dust.
std::optional<CoinChoice> Chooser::at_random() {
    RandomPositions positions{worthwhile_, random_};
    std::vector<SpentCoin> drawn;
    Amount sum;
    std::size_t crumbs = 0;
    while (drawn.size() < worthwhile_ && prices_.fits(drawn.size() + 1, 1)) {
        drawn.push_back(coins_[positions.next()]);
        if (is_crumb(drawn.back().output.amount) && ++crumbs > drawn_crumbs_max) break;
        add(sum, drawn.back().output.amount);
        const Amount change = change_of(drawn.size(), sum);
        if (change == Amount{}) continue;
        auto choice = choice_of(std::move(drawn), sum, change);
        return choice ? std::optional{std::move(*choice)} : std::nullopt;
    }
    return std::nullopt;
}

/// Takes the required coins, and then the largest others until they are enough.
Result<CoinChoice, ChoiceError> Chooser::largest() const {
    std::vector<SpentCoin> coins = order_.required;
    Amount sum;
    for (const SpentCoin& coin : coins) add(sum, coin.output.amount);
    const auto end = coins_.from(worthwhile_);
    for (auto coin = coins_.begin(); sum < prices_.needed(coins.size(), 0); ++coin) {
        if (coin == end) return unexpected{ChoiceError::insufficient_funds};
        if (std::ranges::count(order_.required, coin->coin, &SpentCoin::coin) > 0) continue;
        coins.push_back(*coin);
        add(sum, coin->output.amount);
    }
    const Amount change = change_of(coins.size(), sum);
    return choice_of(std::move(coins), sum, change);
}

/// Returns whether the order is valid and no price for these candidates can overflow 64 bits.
bool is_in_range(const ChoiceOrder& order, std::size_t candidates) {
    if (order.amount == Amount{} || order.units_per_byte > units_per_byte_max) return false;
    if (encoded_size_of_transaction(1, order.output_count) > order.transaction_bytes_max) {
        return false;
    }
    const std::size_t bytes_max = encoded_size_of_transaction(candidates, order.output_count + 1);
    // The two further inputs cover `high + needed_each` in `without_change`.
    const Amount room{(bytes_max + 2 * input_bytes) * order.units_per_byte};
    return checked_add(order.amount, room).has_value();
}

/// Converts an order with `all` into one for the sum of all coins that are worth their fee. Crumbs
/// that do not fit are left out. If a larger coin does not fit, the order will fail as too large.
ChoiceOrder order_of_all(const CoinsByAmount& candidates, ChoiceOrder order) {
    order.amount = {};
    const Prices prices{order};
    const std::size_t worthwhile = worthwhile_among(candidates, order);
    std::size_t count = 0;
    for (auto coin = candidates.begin(); count < worthwhile; ++coin) {
        if (!prices.fits(++count, 0) && is_crumb(coin->output.amount)) break;
        add(order.amount, coin->output.amount);
    }
    order.meaning = AmountMeaning::spent;
    return order;
}

}  // namespace

Amount CoinChoice::sum() const {
    Amount sum;
    for (const SpentCoin& coin : coins) add(sum, coin.output.amount);
    return sum;
}

std::string_view to_text(ChoiceError error) {
    switch (error) {
        case ChoiceError::out_of_range:
            return phrase_id(
                "the amount is zero, or the payment has too many outputs or too high a fee rate");
        case ChoiceError::insufficient_funds:
            return "the coins do not cover the amount and its fee";
        case ChoiceError::too_many_coins:
            return phrase_id(
                "this needs more coins than one payment can spend; first combine some of them "
                "by "
                "a payment to yourself");
        case ChoiceError::fee_above_amount:
            return "the fee would use up the whole amount; pay more, or lower the fee rate";
        case ChoiceError::fee_too_high:
            return phrase_id(
                "the fee would exceed its maximum; choose a lower fee rate or a higher "
                "maximum");
    }
    CHECK(false, "every error has a text");
}

Amount dust_limit(std::uint64_t units_per_byte) {
    return Amount{std::max<std::uint64_t>(1, input_bytes * units_per_byte)};
}

Amount cost_of_change(std::uint64_t units_per_byte) {
    return Amount{(output_bytes + input_bytes) * units_per_byte};
}

Result<CoinChoice, ChoiceError> choose_coins(const CoinsByAmount& candidates,
                                             const ChoiceOrder& order, Random& random) {
    if (order.meaning == AmountMeaning::all) {
        const ChoiceOrder all = order_of_all(candidates, order);
        if (all.amount == Amount{}) return unexpected{ChoiceError::insufficient_funds};
        return choose_coins(candidates, all, random);
    }
    if (!is_in_range(order, candidates.size() + order.required.size()))
        return unexpected{ChoiceError::out_of_range};
    Chooser chooser{candidates, order, random};
    if (!order.required.empty()) return chooser.largest();
    if (candidates.sum() < order.amount) return unexpected{ChoiceError::insufficient_funds};
    if (auto choice = chooser.without_change()) return std::move(*choice);
    if (auto choice = chooser.at_random()) return std::move(*choice);
    return chooser.largest();
}

Amount payable_max(const CoinsByAmount& candidates, const ChoiceOrder& order) {
    const Prices prices{order};
    const std::size_t worthwhile = worthwhile_among(candidates, order);
    Amount sum;
    std::size_t count = 0;
    for (auto coin = candidates.begin(); count < worthwhile && prices.fits(count + 1, 0); ++coin) {
        add(sum, coin->output.amount);
        ++count;
    }
    return checked_subtract(sum, prices.fee(count, 0)).value_or(Amount{});
}

}  // namespace bezant::keys
