// SPDX-License-Identifier: Apache-2.0
// From chosen coins to a signed payment.
#include <algorithm>
#include <utility>

#include "core/base/hex.hpp"
#include "core/books/order_ids.hpp"
#include "core/books/user_wallet.hpp"
#include "core/crypto/hash.hpp"
#include "core/keys/signing.hpp"

namespace bezant {

UserWallet::Payment UserWallet::sign(const PaymentPlanner::Plan& plan,
                                     const SendOrder& order) const {
    if (!keyring_.is_unlocked()) return unexpected{SendError::locked};
    if (has_unread_blocks(source_.state)) return unexpected{SendError::scanning};
    if (!plan) return unexpected{plan.error()};
    auto made = !order.outputs.empty() && needs_sweep(*plan) ? swept_changes(*plan, order)
                                                             : signed_changes(*plan, order);
    if (!made) return unexpected{made.error()};
    ChangeSet changes = *std::move(made);
    const Receipt receipt{.payment = changes.made->id, .paid = plan->paid, .fee = plan->fee};
    if (!order.idempotency_key.empty() && !currency())
        changes.records.orders.insert({key_of(order), {key_of(order), digest_of(order), receipt}});
    if (!order.label.empty())
        changes.records.labels[{LabelKind::payment, receipt.payment.bytes}] = order.label;
    if (!order.payee.empty())
        changes.records.labels[{LabelKind::payee, receipt.payment.bytes}] = order.payee;
    if (!order.run.empty()) changes.records.labels[run_subject_of(receipt.payment)] = order.run;
    // The outputs are those of the order, with change and references somewhere among them.
    for (std::uint32_t at = 0, row = 0; row < order.notes.size(); ++at) {
        if (changes.made->transaction.outputs.at(at) != order.outputs[row]) continue;
        if (const std::string& note = order.notes[row++]; !note.empty())
            changes.records.labels[subject_of({receipt.payment, at})] = note;
    }
    return Decided<Receipt>{receipt, std::move(changes)};
}

Result<ChangeSet, SendError> UserWallet::signed_changes(const keys::CoinChoice& choice,
                                                        const SendOrder& order) const {
    const auto draft = draw_up(choice, order);
    if (!draft) return unexpected{draft.error()};
    const auto done = keys::sign(draft->value, keyring_, books_.ledger().parameters().genesis_hash);
    CHECK(done && done->is_complete(), "an unlocked wallet signs what it prepared");
    ChangeSet changes = keep(done->transaction, draft->value.spent);
    changes.issued = draft->changes.issued;
    return changes;
}

/// The ledger keeps ids apart by the key of the first input. With another key there, an id would
/// protect nothing.
bool UserWallet::needs_sweep(const keys::CoinChoice& choice) const {
    const PublicKeyHash lasting = address_at(0);
    return currency() && std::ranges::none_of(choice.coins, [&](const keys::SpentCoin& coin) {
               return coin.output.owner == lasting;
           });
}

/// Signs two payments. The first moves the chosen coins to the lasting key, and the second pays the
/// order from there. If only the first is confirmed, the wallet has lost nothing.
Result<ChangeSet, SendError> UserWallet::swept_changes(keys::CoinChoice choice,
                                                       const SendOrder& order) const {
    auto changes = signed_changes({choice.coins, {}, {}, choice.sum()}, {});
    if (!changes) return changes;
    const PaymentFacts sweep = changes->made.value();
    choice.coins = {{sweep.coin_at(0), sweep.transaction.outputs.front()}};
    auto paying = signed_changes(choice, order);
    if (!paying) return paying;
    changes->payments.push_back(sweep);
    changes->made = std::move(paying->made);
    return changes;
}

Result<Decided<keys::UnsignedPayment>, SendError> UserWallet::prepare(
    const SendOrder& order) const {
    const auto plan = quote(order);
    if (!plan) return unexpected{plan.error()};
    if (needs_sweep(*plan) && order.payee_at(0) != address_for({}))
        return unexpected{SendError::needs_sweep};
    return draw_up(*plan, order);
}

/// While a node downloads blocks again, its chain is not the one that the words would meet.
std::uint32_t UserWallet::restorable_keys(keys::KeyBranch branch) const {
    return source_.lacks_seen_blocks ? keyring_.keys().at(std::to_underlying(branch)).used
                                     : books_.restorable_keys(branch);
}

/// The key is new as long as a wallet from the words would find it; after that, keys are reused.
std::optional<keys::KeyPath> UserWallet::next_change_key() const {
    constexpr auto branch = keys::KeyBranch::change;
    const std::uint32_t paid = restorable_keys(branch);
    if (const auto fresh = keyring_.next_to_issue(branch);
        fresh && fresh->index < paid + keyring_.gap_limit(branch))
        return *fresh;
    if (paid == keyring_.keys().back().keys.size()) return std::nullopt;
    return keys::KeyPath{branch, paid};
}

/// Each payee's output has a reference, and the change has none. An order without an idempotency
/// key gets one from its first coin and the time, which no known payment has.
std::vector<Output> UserWallet::outputs_with_references(const keys::CoinChoice& choice,
                                                        SendOrder order) const {
    const OutPoint& first = choice.coins.front().coin;
    for (std::int64_t time = source_.now.microseconds; order.idempotency_key.empty(); ++time) {
        order.idempotency_key = std::string{random_key_prefix} + to_hex(first.transaction.view()) +
                                ':' + std::to_string(first.index) + ':' + std::to_string(time);
        const OrderId id = id_of_key(order.idempotency_key, 0);
        if (!books_.graph().spenders(id_coin_of(lasting_key_of(keyring_), id)).empty())
            order.idempotency_key.clear();
    }
    std::vector<Output> outputs;
    for (std::size_t i = 0; i < order.outputs.size(); ++i) {
        outputs.push_back(order.outputs[i]);
        if (order.meaning != keys::AmountMeaning::paid) outputs.back().amount = choice.paid;
        for (const Reference& each : references_of(order, i)) outputs.push_back(output_of(each));
    }
    if (choice.change > Amount{}) outputs.push_back({choice.change, address_at(0)});
    return outputs;
}

Result<Decided<keys::UnsignedPayment>, SendError> UserWallet::draw_up(
    keys::CoinChoice choice, const SendOrder& order) const {
    std::vector<Output> outputs = order.outputs;
    if (order.meaning != keys::AmountMeaning::paid) outputs.front().amount = choice.paid;
    ChangeSet changes;
    if (currency()) {
        const PublicKeyHash lasting = address_at(0);
        std::ranges::stable_partition(
            choice.coins, [&](const auto& coin) { return coin.output.owner == lasting; });
        outputs = outputs_with_references(choice, order);
    } else if (choice.change > Amount{}) {
        changes.issued = next_change_key();
        if (!changes.issued) return unexpected{SendError::no_key_for_change};
        // A random position, so that the order does not reveal which output is change.
        Random random{random_for(order).next() + choice.change.value};
        const auto index = static_cast<std::ptrdiff_t>(random.below(outputs.size() + 1));
        outputs.insert(outputs.begin() + index,
                       {choice.change, public_key_hash(keyring_.public_key(*changes.issued))});
    }
    auto payment = keys::prepare_payment(choice.coins, std::move(outputs), keyring_,
                                         books_.ledger().parameters().genesis_hash);
    // Without change it could be the same transaction as one that was abandoned.
    while (books_.graph().find(transaction_id(payment.transaction)) != nullptr)
        ++payment.transaction.lock_height.value;
    return Decided<keys::UnsignedPayment>{std::move(payment), std::move(changes)};
}

}  // namespace bezant
