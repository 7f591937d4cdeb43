// SPDX-License-Identifier: Apache-2.0
// Chooses the coins for a payment, a fee bump or a merge, and words the reasons for a refusal.
#include "wallet/books/payment_plan.hpp"

#include <algorithm>

#include "core/base/check.hpp"
#include "core/base/phrase.hpp"
#include "wallet/books/order_ids.hpp"
#include "wallet/keys/signing.hpp"

namespace bezant {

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

/// Returns the sum of all outputs; 0 for an order to pay everything. Returns nothing if an amount
/// is 0 or the sum overflows. An order that takes its fee from the amount must have one output.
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

/// Lends unconfirmed change to the set of confirmed coins, so that coin selection sees both. The
/// destructor takes it out again.
class Offer {
public:
    Offer(keys::CoinsByAmount& coins, const LedgerView& pool) : coins_(coins), pool_(pool) {}
    Offer(const Offer&) = delete;
    Offer& operator=(const Offer&) = delete;
    ~Offer() {
        for (const OutPoint& coin : offered_) coins_.erase(coin);
    }

    /// Adds a coin of change, unless a payment of all the added coins would exceed the pool's
    /// limits on chains of payments. Returns whether it did.
    bool add(const keys::SpentCoin& coin) {
        parents_.push_back(coin.coin.transaction);
        if (pool_.allows_child_of(parents_)) {
            add_unchecked(coin);
            return true;
        }
        parents_.pop_back();
        return false;
    }
    void add_unchecked(const keys::SpentCoin& coin) {
        coins_.insert(coin);
        offered_.push_back(coin.coin);
    }

private:
    keys::CoinsByAmount& coins_;
    const LedgerView& pool_;
    std::vector<TransactionId> parents_;
    std::vector<OutPoint> offered_;
};

/// Returns the change that is in the pool, sorted by the number of payments that it depends on.
std::vector<keys::SpentCoin> by_ancestors(const keys::CoinsByAmount& change,
                                          const LedgerView& pool) {
    std::vector<std::pair<std::size_t, keys::SpentCoin>> counted;
    for (const keys::SpentCoin& coin : change)
        if (pool.holds(coin.coin.transaction))
            counted.emplace_back(pool.ancestry_of(coin.coin.transaction).payments, coin);
    std::ranges::stable_sort(counted, {}, [](const auto& each) { return each.first; });
    std::vector<keys::SpentCoin> sorted;
    for (const auto& [count, coin] : counted) sorted.push_back(coin);
    return sorted;
}

/// Adds one coin of `change` after another to the confirmed `coins`, until the order can be paid.
template <class Coins>
std::optional<keys::CoinChoice> choose_among(const Coins& change, keys::CoinsByAmount& coins,
                                             const LedgerView& pool, const keys::ChoiceOrder& order,
                                             Random& random) {
    Offer offer{coins, pool};
    for (const keys::SpentCoin& coin : change) {
        if (!offer.add(coin) || coins.sum() < order.amount) continue;
        if (auto choice = keys::choose_coins(coins, order, random)) return std::move(*choice);
    }
    return std::nullopt;
}

/// Chooses all coins, or nothing if one payment cannot spend all of the change in the pool.
std::optional<keys::CoinChoice> choose_all(const keys::CoinsByAmount& change,
                                           keys::CoinsByAmount& coins, const LedgerView& pool,
                                           const keys::ChoiceOrder& order, Random& random) {
    Offer offer{coins, pool};
    for (const keys::SpentCoin& coin : change)
        if (pool.holds(coin.coin.transaction) && !offer.add(coin)) return std::nullopt;
    auto choice = keys::choose_coins(coins, order, random);
    return choice ? std::optional{std::move(*choice)} : std::nullopt;
}

template <class Coins>
Amount payable_of(const Coins& change, keys::CoinsByAmount& coins, const LedgerView& pool,
                  const keys::ChoiceOrder& order) {
    Offer offer{coins, pool};
    for (const keys::SpentCoin& coin : change) offer.add(coin);
    return keys::payable_max(coins, order);
}

/// Whether `sum` less `fee` leaves an output that is not dust at the order's fee rate.
bool leaves_change(Amount sum, Amount fee, const FeeOrder& order) {
    return sum > fee && Amount{sum.value - fee.value} >= keys::dust_limit(order.units_per_byte);
}

/// Completes the plan of a payment to the wallet itself.
PaymentPlanner::Plan with_rest_as_change(keys::CoinChoice choice, Amount sum, const FeeOrder& fee) {
    if (choice.fee > fee.fee_max) return unexpected{SendError::fee_too_high};
    if (!leaves_change(sum, choice.fee, fee)) return unexpected{SendError::fee_above_amount};
    choice.change = Amount{sum.value - choice.fee.value};
    return choice;
}

/// Words the errors of an order that may have been paid before.
std::string_view text_of_repeat(SendError error) {
    switch (error) {
        case SendError::cannot_exclude:
            return phrase_id(
                "this repeats a payment that was lost or abandoned but could still be confirmed, "
                "and none of its coins is free; after six more blocks, when the wallet is up "
                "to date, try again only if the history shows that payment as lost or abandoned. "
                "If it spent an undone payment to you, first abandon that, too");
        case SendError::lost_key:
            return "the payment of this idempotency key is lost; unless the history shows that you "
                   "have paid in another way, abandon it with 'bezant wallet abandon' or "
                   "abandontransaction, and repeat this";
        case SendError::paid_by_rival:
            return phrase_id(
                "another payment of this amount to this payee has replaced that of this "
                "idempotency key; if it was for something else, use a new key");
        case SendError::above_request:
            return phrase_id(
                "this wallet has paid this request, wholly or in part, as the history shows; "
                "name only the rest as the amount");
        case SendError::request_is_paid:
            return phrase_id(
                "this wallet has paid this request, as the history shows, and pays a request only "
                "once; for a further amount, ask for a new request");
        default:
            return phrase_id(
                "this may have been paid already: the wallet was restored, or used elsewhere, "
                "and has a payment of this amount to this payee whose idempotency key it does "
                "not know");
    }
}

std::string_view text_of_bump(SendError error) {
    if (error == SendError::not_held)
        return "no payment with this id waits in the node's mempool, so none can be sped up";
    if (error == SendError::no_coin_to_bump)
        return "the payment has no free output of this wallet, so no child of it can pay for it";
    if (error == SendError::fee_is_enough)
        return "the payment pays this fee rate already; name a higher one";
    return "peers refuse this payment, so a child cannot speed it up; abandon it with "
           "abandontransaction, and pay again with a higher fee";
}

std::string_view text_of_currency(SendError error) {
    if (error == SendError::fractional_amount)
        return phrase_id("amounts on this network have two decimals, such as 2.50");
    if (error == SendError::no_fees)
        return "this network has no fees, so no payment can be sped up; a held one passes by "
               "itself";
    return "the money is on other addresses than the wallet's lasting one; first pay 'all' to the "
           "address that 'bezant wallet address' prints";
}

}  // namespace

// A reference is an output of amount 0 with a topic and an order id. A request adds a second id.
std::vector<Reference> references_of(const SendOrder& order, std::size_t output) {
    const Purpose purpose = order.purpose_at(output);
    const OrderId of_key = id_of_key(order.idempotency_key, static_cast<std::uint32_t>(output));
    std::vector<Reference> references{{purpose.topic, purpose.id.value_or(of_key)}};
    if (purpose.is_single_request || order.requested > Amount{})
        references.push_back(
            {purpose.topic, id_of_request(order.payee_at(output), purpose.instalment)});
    return references;
}

std::string_view to_text(SendError error) {
    switch (error) {
        case SendError::scanning:
            return phrase_id("the wallet has not read all blocks yet; try again later");
        case SendError::out_of_range:
            return keys::to_text(keys::ChoiceError::out_of_range);
        case SendError::insufficient_funds:
            return keys::to_text(keys::ChoiceError::insufficient_funds);
        case SendError::too_many_coins:
            return keys::to_text(keys::ChoiceError::too_many_coins);
        case SendError::fee_above_amount:
            return keys::to_text(keys::ChoiceError::fee_above_amount);
        case SendError::fee_too_high:
            return keys::to_text(keys::ChoiceError::fee_too_high);
        case SendError::chain_too_long:
            return phrase_id(
                "the money is change of too many payments in a row that wait for a block; try "
                "again after the next block");
        case SendError::change_not_held:
            return "the money is change of a payment that is not in the node's mempool; wait until "
                   "that is confirmed, or do what 'bezant wallet balance' advises";
        case SendError::dust:
            return phrase_id(
                "the amount is too small: it is dust, which costs more to spend than it is "
                "worth");
        case SendError::voucher_address:
            return phrase_id(
                "this is the address of a voucher, which no wallet watches, so the money would "
                "reach nobody; ask the payee for her own address");
        case SendError::no_key_for_change:
            return keys::to_text(keys::KeyringError::no_key_left);
        case SendError::key_of_another:
            return phrase_id(
                "this idempotency key was used for a payment of another amount or to another "
                "payee; use a new key for each payment");
        case SendError::locked:
            return keys::to_text(keys::SigningError::locked);
        case SendError::not_held:
        case SendError::no_coin_to_bump:
        case SendError::fee_is_enough:
        case SendError::not_relayed:
            return text_of_bump(error);
        case SendError::cannot_exclude:
        case SendError::lost_key:
        case SendError::paid_by_rival:
        case SendError::above_request:
        case SendError::request_is_paid:
        case SendError::may_be_paid:
            return text_of_repeat(error);
        case SendError::fractional_amount:
        case SendError::needs_sweep:
        case SendError::no_fees:
            return text_of_currency(error);
        case SendError::database_locked:
            return "another program has locked the wallet's database; end it, and try again";
        case SendError::nothing_to_merge:
            return "there are fewer than two such coins that are confirmed and worth their fee";
    }
    CHECK(false, "every error has a text");
}

keys::ChoiceOrder PaymentPlanner::choice_order(const SendOrder& order, Amount amount) const {
    const bool has_currency = pool_.parameters().currency.has_value();
    std::size_t outputs = order.outputs.size();
    for (std::size_t i = 0; has_currency && i < order.outputs.size(); ++i)
        outputs += references_of(order, i).size();
    return {.amount = amount,
            .output_count = outputs,
            .units_per_byte = has_currency ? 0 : order.fee.units_per_byte,
            .transaction_bytes_max = pool_.parameters().transaction_bytes_max,
            .fee_max = order.fee.fee_max,
            .meaning = order.meaning};
}

PaymentPlanner::Plan PaymentPlanner::choose(const SendOrder& order, Random& random,
                                            std::vector<keys::SpentCoin> required) {
    const auto amount = whole_amount(order);
    if (!amount) return unexpected{SendError::out_of_range};
    keys::ChoiceOrder wanted = choice_order(order, *amount);
    wanted.required = std::move(required);
    if (wanted.meaning == keys::AmountMeaning::all && books_.free_change().size() > 0)
        return choose_with_change(wanted, SendError::insufficient_funds, random);
    auto choice = keys::choose_coins(books_.free_coins(), wanted, random);
    if (choice) return std::move(*choice);
    return choose_with_change(wanted, error_of(choice.error()), random);
}

/// Tries the most valuable change first, so that usually one coin is enough. If that fails, tries
/// the change with the fewest ancestors first, so that more coins fit the pool's limits on chains.
/// `without` is the error to return if the wallet has no unconfirmed change.
PaymentPlanner::Plan PaymentPlanner::choose_with_change(const keys::ChoiceOrder& order,
                                                        SendError without, Random& random) {
    const keys::CoinsByAmount& change = books_.free_change();
    keys::CoinsByAmount& coins = books_.free_coins();
    if (change.size() == 0) return unexpected{without};
    std::optional<keys::CoinChoice> choice;
    if (order.meaning == keys::AmountMeaning::all) {
        choice = choose_all(change, coins, pool_, order, random);
    } else {
        choice = choose_among(change, coins, pool_, order, random);
        if (!choice)
            choice = choose_among(by_ancestors(change, pool_), coins, pool_, order, random);
    }
    if (choice) return std::move(*choice);
    // The order is refused. To tell why, choose once more as if the pool allowed all change.
    Offer unchecked{coins, pool_};
    for (const keys::SpentCoin& coin : change) unchecked.add_unchecked(coin);
    const auto later = keys::choose_coins(coins, order, random);
    if (!later) return unexpected{error_of(later.error())};
    const auto is_outside = [&](const keys::SpentCoin& each) {
        return change.contains(each.coin) && !pool_.holds(each.coin.transaction);
    };
    return unexpected{std::ranges::any_of(later->coins, is_outside) ? SendError::change_not_held
                                                                    : SendError::chain_too_long};
}

bool PaymentPlanner::fits_pool(const keys::CoinChoice& choice) const {
    std::vector<TransactionId> parents;
    for (const keys::SpentCoin& coin : choice.coins)
        if (pool_.holds(coin.coin.transaction)) parents.push_back(coin.coin.transaction);
    return pool_.allows_child_of(parents);
}

Amount PaymentPlanner::payable(const SendOrder& order) {
    const keys::ChoiceOrder wanted = choice_order(order, {});
    const keys::CoinsByAmount& change = books_.free_change();
    return std::max(payable_of(change, books_.free_coins(), pool_, wanted),
                    payable_of(by_ancestors(change, pool_), books_.free_coins(), pool_, wanted));
}

/// Returns the fee that a payment and its ancestors in the pool together lack to reach this rate.
std::uint64_t PaymentPlanner::missing_fee(const TransactionId& payment, std::uint64_t rate) const {
    const LedgerView::Ancestry all = pool_.ancestry_of(payment);
    return rate * all.bytes - std::min(rate * all.bytes, all.fees.value);
}

/// Returns the wallet's largest coin that a child may spend, in `payment` or its descendants.
Result<keys::SpentCoin, SendError> PaymentPlanner::coin_to_bump(
    const TransactionId& payment, const keys::Keyring& keyring) const {
    Result<keys::SpentCoin, SendError> best = unexpected{SendError::no_coin_to_bump};
    for (const TransactionId& id : pool_.descendants_of(payment)) {
        for (const auto& [coin, output] : pool_.coins_of(id)) {
            if (!is_ours(output, keyring) || books_.is_reserved(coin) ||
                (best && best->output.amount >= output.amount))
                continue;
            if (pool_.allows_child_of({&id, 1})) {
                best = keys::SpentCoin{coin, output};
            } else if (!best) {
                best = unexpected{SendError::chain_too_long};
            }
        }
    }
    return best;
}

bool PaymentPlanner::has_room_for_a_coin(const keys::CoinChoice& choice) const {
    return encoded_size_of_transaction(choice.coins.size() + 1, 1) <=
           pool_.parameters().transaction_bytes_max;
}

// Child pays for parent: plans a payment to the wallet itself, whose fee also covers what its
// ancestors lack. If its first coin is too small for that, it adds confirmed coins.
PaymentPlanner::Plan PaymentPlanner::bump(const TransactionId& payment, const FeeOrder& fee,
                                          const keys::Keyring& keyring) {
    if (pool_.parameters().currency) return unexpected{SendError::no_fees};
    const std::uint64_t rate = fee.units_per_byte;
    if (rate > keys::units_per_byte_max) return unexpected{SendError::fee_too_high};
    if (!pool_.holds(payment)) return unexpected{SendError::not_held};
    const auto first = coin_to_bump(payment, keyring);
    if (!first) return unexpected{first.error()};
    const std::uint64_t missing = missing_fee(first->coin.transaction, rate);
    if (missing == 0 || missing_fee(payment, rate) == 0)
        return unexpected{SendError::fee_is_enough};
    keys::CoinChoice choice{.coins = {*first}, .paid = {}, .fee = {}, .change = {}};
    Amount sum = first->output.amount;
    for (auto next = books_.free_coins().begin();; ++next) {
        choice.fee = Amount{missing + rate * encoded_size_of_transaction(choice.coins.size(), 1)};
        if (leaves_change(sum, choice.fee, fee) || choice.fee > fee.fee_max) break;
        if (next == books_.free_coins().end() || !has_room_for_a_coin(choice))
            return unexpected{SendError::insufficient_funds};
        choice.coins.push_back(*next);
        add(sum, next->output.amount);
    }
    return with_rest_as_change(std::move(choice), sum, fee);
}

PaymentPlanner::Plan PaymentPlanner::merge(Amount amount_max, FeeOrder fee) {
    if (pool_.parameters().currency) fee.units_per_byte = 0;
    if (fee.units_per_byte > keys::units_per_byte_max) return unexpected{SendError::fee_too_high};
    const keys::CoinsByAmount& coins = books_.free_coins();
    keys::CoinChoice choice;
    Amount sum;
    // The largest coin comes first, so this walks back from the smallest that is worth its fee.
    for (std::size_t end = coins.count_above(Amount{fee.units_per_byte * input_bytes});
         end > coins.count_above(amount_max) && has_room_for_a_coin(choice); --end) {
        choice.coins.push_back(coins[end - 1]);
        add(sum, choice.coins.back().output.amount);
    }
    if (choice.coins.size() < 2) return unexpected{SendError::nothing_to_merge};
    choice.fee = Amount{fee.units_per_byte * encoded_size_of_transaction(choice.coins.size(), 1)};
    return with_rest_as_change(std::move(choice), sum, fee);
}

}  // namespace bezant
