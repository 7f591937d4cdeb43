// SPDX-License-Identifier: Apache-2.0
#include "core/books/orders.hpp"

#include <algorithm>
#include <tuple>

#include "core/books/exclusion.hpp"
#include "core/crypto/hash.hpp"
#include "core/rules/flood_price.hpp"

namespace bezant {

namespace {

/// Returns whether a payment pays any of these owners.
bool pays_any(const PaymentFacts& payment, const std::set<PublicKeyHash>& owners) {
    return std::ranges::any_of(payment.transaction.outputs,
                               [&](const Output& paid) { return owners.contains(paid.owner); });
}

/// Returns whether a rival of a failed payment pays what the order pays, and has not failed.
bool has_rival_for(const SendOrder& order, const PaymentFacts& failed, const WalletBooks& books) {
    return std::ranges::any_of(failed.transaction.inputs, [&](const Input& input) {
        return std::ranges::any_of(
            books.graph().spenders(input.previous), [&](const PaymentFacts* rival) {
                return !has_failed(books.status_of(rival)) && repeats(order, *rival);
            });
    });
}

/// Whether a confirmed payment uses an id of a failed one, which therefore cannot come back.
bool has_lost_id(const PaymentFacts& failed, const WalletBooks& books) {
    return std::ranges::any_of(claims_of(failed.transaction), [&](const OutPoint& claim) {
        return is_id_coin(claim) && books.confirmed_spender(claim) != nullptr;
    });
}

/// Whether an order with a key or a row's id is, by its own word, no repeat of payments with other
/// ids. That holds only on a network with a currency.
bool is_named(const SendOrder& order, const WalletBooks& books) {
    return books.ledger().parameters().currency && order.requested == Amount{} &&
           (order.has_named_key() || order.purpose_at(0).id);
}

/// Adds old and large coins until a payment of them is due, so that no flood holds it. They are at
/// most 20, of the 100 largest.
std::vector<keys::SpentCoin> with_aged_coins(std::vector<keys::SpentCoin> coins,
                                             const SendOrder& order, WalletBooks& books, Time now) {
    constexpr std::size_t searched_max = 100;
    constexpr std::size_t added_max = 20;
    if (!books.ledger().parameters().currency || order.meaning == keys::AmountMeaning::all)
        return coins;
    std::vector<std::pair<Wide, keys::SpentCoin>> by_worth;
    for (const keys::SpentCoin& coin : books.free_coins()) {
        if (by_worth.size() == searched_max) break;
        if (std::ranges::count(coins, coin.coin, &keys::SpentCoin::coin) == 0)
            by_worth.emplace_back(books.worth_at(coin.coin, now), coin);
    }
    std::ranges::stable_sort(by_worth, std::greater{}, [](const auto& each) { return each.first; });
    const std::size_t payees = order.outputs.size();
    const Wide price = price_of(disk_weight(payees + 1, references_in_a_row_max * payees));
    Wide worth = 0;
    for (std::size_t i = 0; i < std::min(by_worth.size(), added_max) && worth < price; ++i) {
        worth += by_worth[i].first;
        coins.push_back(by_worth[i].second);
    }
    return coins;
}

/// Returns whether a payment has exactly the payees of an order, in any order.
bool has_payees_of(const SendOrder& order, const Transaction& payment) {
    const bool has_row_ids = order.purpose_at(0).id.has_value();
    const auto row = [&](const Address& payee, Amount amount, const OrderId& id) {
        return std::tuple{payee, order.meaning == keys::AmountMeaning::all ? Amount{} : amount,
                          has_row_ids ? id : OrderId{}};
    };
    std::multiset<std::tuple<Address, Amount, OrderId>> wanted;
    std::multiset<std::tuple<Address, Amount, OrderId>> paid;
    for (std::size_t i = 0; i < order.outputs.size(); ++i)
        wanted.insert(
            row(order.payee_at(i), order.outputs[i].amount, references_of(order, i)[0].id));
    for (std::size_t i = 0; i < payment.outputs.size(); ++i) {
        const std::vector<OrderId> ids = ids_after(payment, i);
        if (!is_reference(payment, i) && !ids.empty())
            paid.insert(row(address_paid_by(payment, i), payment.outputs[i].amount, ids.front()));
    }
    // A payment of all has no change, which would come last.
    return paid == wanted && (order.meaning != keys::AmountMeaning::all ||
                              is_reference(payment, payment.outputs.size() - 1));
}

/// Visits the ids of an order, and says of each whether it is that of a request. An order without
/// an idempotency key gets its other ids only when it is signed.
void each_id(const SendOrder& order, const std::function<void(const OrderId&, bool)>& visit) {
    for (std::size_t i = 0; i < order.outputs.size(); ++i) {
        const std::vector<Reference> references = references_of(order, i);
        if (order.purpose_at(i).id || !order.idempotency_key.empty())
            visit(references.front().id, false);
        if (references.size() > 1) visit(references.back().id, true);
    }
}

/// An order repeats each failed payment of its idempotency key, and each of the same amount to one
/// of its payees. The ledger itself excludes those that have an id of the order.
Result<std::vector<keys::SpentCoin>, SendError> coins_to_exclude_repeats(
    const SendOrder& order, const WalletBooks& books, const std::set<TransactionId>& of_key,
    WalletState state, bool of_any_amount) {
    std::set<PublicKeyHash> payees;
    for (const Output& output : order.outputs) payees.insert(output.owner);
    std::vector<keys::SpentCoin> coins;
    for (const PaymentFacts* failed : books.failed()) {
        const bool has_key = of_key.contains(failed->id);
        if (books.ledger().parameters().currency && (has_key || has_lost_id(*failed, books)))
            continue;
        if (!has_key && !pays_any(*failed, payees)) continue;
        const bool is_repeated = has_key || (repeats(order, *failed) && !is_named(order, books));
        if (!is_repeated && !of_any_amount) continue;
        const Exclusion exclusion = exclusion_of(*failed, books);
        if (exclusion.coin) {
            if (std::ranges::count(coins, exclusion.coin->coin, &keys::SpentCoin::coin) == 0)
                coins.push_back(*exclusion.coin);
        } else if (is_repeated && exclusion.depth < final_confirmations &&
                   (state != WalletState::up_to_date ||
                    books.weighed(exclusion.depth) < safe_confirmations)) {
            return unexpected{SendError::cannot_exclude};
        }
    }
    return coins;
}

/// A proposer's fees vanish if a forced handover undoes their block, and so does each payment that
/// has spent one. So a plan with fees is made again from the largest coins.
keys::CoinChoice without_needless_fees(keys::CoinChoice plan, const SendOrder& order,
                                       WalletBooks& books, Random& random) {
    const auto is_fee = [&](const keys::SpentCoin& each) {
        const Transaction& creator = books.graph().find(each.coin.transaction)->transaction;
        return creator.is_coinbase() && creator.lock_height > Height{0};
    };
    if (std::ranges::none_of(plan.coins, is_fee)) return plan;
    PaymentPlanner planner{books};
    std::vector<keys::SpentCoin> others;
    for (const keys::SpentCoin& coin : books.free_coins()) {
        if (is_fee(coin)) break;
        others.push_back(coin);
    }
    for (const keys::SpentCoin& coin : books.free_change())
        if (books.ledger().holds(coin.coin.transaction)) others.push_back(coin);
    std::ranges::stable_sort(others, std::greater{},
                             [](const auto& each) { return each.output.amount; });
    std::vector<keys::SpentCoin> largest;
    Amount sum;
    for (const keys::SpentCoin& coin : others) {
        if (sum.value >= plan.paid.value + plan.fee.value) break;
        largest.push_back(coin);
        add(sum, coin.output.amount);
    }
    auto other = planner.choose(order, random, largest);
    return other && planner.fits_pool(*other) ? *std::move(other) : plan;
}

}  // namespace

Hash256 digest_of(const SendOrder& order) {
    std::vector<Output> outputs = order.outputs;
    std::ranges::sort(outputs, {},
                      [](const Output& each) { return std::tie(each.owner, each.amount); });
    Bytes bytes;
    Encoder out{bytes};
    out.u8(static_cast<std::uint8_t>(order.meaning));
    for (const Output& output : outputs) encode(out, output);
    return sha256(bytes);
}

bool repeats(const SendOrder& order, const PaymentFacts& payment) {
    const bool of_any_amount =
        order.requested > Amount{} || order.meaning != keys::AmountMeaning::paid;
    for (std::size_t at = 0; at < payment.transaction.outputs.size(); ++at) {
        const Output& paid = payment.transaction.outputs[at];
        for (std::size_t i = 0; i < order.outputs.size(); ++i) {
            if (paid.owner == order.outputs[i].owner &&
                (of_any_amount || paid.amount == order.outputs[i].amount) &&
                address_paid_by(payment.transaction, at) == order.payee_at(i))
                return true;
        }
    }
    return false;
}

std::set<TransactionId> users_of_ids(const SendOrder& order, const WalletBooks& books,
                                     const keys::Keyring& keyring) {
    std::set<TransactionId> users;
    each_id(order, [&](const OrderId& id, bool /*is_of_request*/) {
        for (const PaymentFacts* user :
             books.graph().spenders(id_coin_of(lasting_key_of(keyring), id)))
            users.insert(user->id);
    });
    return users;
}

Result<const PaymentFacts*, SendError> payment_by_ids(const SendOrder& order,
                                                      const WalletBooks& books) {
    const PaymentFacts* of_key = nullptr;
    const PaymentFacts* of_request = nullptr;
    each_id(order, [&](const OrderId& id, bool is_of_request) {
        const PaymentFacts*& found = is_of_request ? of_request : of_key;
        if (found == nullptr) found = books.payment_with(id);
    });
    if (of_key != nullptr) {
        if (has_payees_of(order, of_key->transaction)) return of_key;
        return unexpected{SendError::key_of_another};
    }
    if (of_request == nullptr || has_payees_of(order, of_request->transaction)) return of_request;
    return unexpected{SendError::request_is_paid};
}

// Failed payments of another amount to the same payee are excluded, too, if that is possible.
PaymentPlanner::Plan plan_order(const SendOrder& order, WalletBooks& books,
                                const std::set<TransactionId>& of_key, WalletState state, Time now,
                                const Random& random) {
    const bool has_ids = books.ledger().parameters().currency.has_value();
    for (const PaymentFacts* failed : books.failed()) {
        // Rows of two runs are two orders, although they look alike.
        if (!of_key.contains(failed->id) || order.purpose_at(0).id) continue;
        if (has_rival_for(order, *failed, books)) return unexpected{SendError::paid_by_rival};
        // A program repeats a key without looking, so without ids the owner must decide.
        if (!failed->is_abandoned && !has_ids) return unexpected{SendError::lost_key};
    }
    PaymentPlanner planner{books};
    for (bool of_any_amount = true;; of_any_amount = false) {
        const auto required = coins_to_exclude_repeats(order, books, of_key, state, of_any_amount);
        if (!required) return unexpected{required.error()};
        Random draws = random;
        auto plan = planner.choose(order, draws, with_aged_coins(*required, order, books, now));
        if (plan && required->empty() && books.are_blocks_final() &&
            order.meaning != keys::AmountMeaning::all)
            return without_needless_fees(*std::move(plan), order, books, draws);
        if (plan && !required->empty() && !planner.fits_pool(*plan))
            plan = unexpected{SendError::chain_too_long};
        if (plan || required->empty() || !of_any_amount) return plan;
    }
}

}  // namespace bezant
