// SPDX-License-Identifier: Apache-2.0
// Turns a plan, which has the chosen coins, into a payment. `draw_up` builds it unsigned, and
// `signed_changes` signs it. `sign` adds the order's records; `prepare` is for signing elsewhere.
#include <algorithm>
#include <utility>

#include "wallet/books/user_wallet.hpp"
#include "wallet/keys/signing.hpp"

namespace bezant {

UserWallet::Payment UserWallet::sign(const PaymentPlanner::Plan& plan,
                                     const SendOrder& order) const {
    if (!keyring_.is_unlocked()) return unexpected{SendError::locked};
    if (has_unread_blocks(source_.state)) return unexpected{SendError::scanning};
    if (!plan) return unexpected{plan.error()};
    const bool needs_sweep = !order.outputs.empty() && once_->needs_sweep(*plan);
    auto made = needs_sweep ? swept_changes(*plan, order) : signed_changes(*plan, order);
    if (!made) return unexpected{made.error()};
    ChangeSet changes = *std::move(made);
    const Receipt receipt{.payment = changes.made->id, .paid = plan->paid, .fee = plan->fee};
    once_->record(order, receipt, changes.records);
    if (!order.label.empty())
        changes.records.labels[{LabelKind::payment, receipt.payment.bytes}] = order.label;
    if (!order.payee.empty())
        changes.records.labels[{LabelKind::payee, receipt.payment.bytes}] = order.payee;
    if (!order.run.empty())
        changes.records.set_fact(FactKind::run_of_payment, receipt.payment.bytes, order.run);
    // Stores each payee's note under her output's index, skipping change and references.
    for (std::uint32_t output = 0, payee = 0; payee < order.notes.size(); ++output) {
        if (changes.made->transaction.outputs.at(output) != order.outputs[payee]) continue;
        changes.records.describe({receipt.payment, output}, order.notes[payee],
                                 order.purpose_at(payee).voucher_name);
        ++payee;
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

/// An order id is unique per payer, who owns the first input. So that must be the lasting key.
/// When that key owns no chosen coin, this signs two payments: a *sweep* moves the coins to it,
/// and the second pays the order. If only the sweep is confirmed, the wallet has lost nothing.
Result<ChangeSet, SendError> UserWallet::swept_changes(keys::CoinChoice choice,
                                                       const SendOrder& order) const {
    const keys::CoinChoice all_as_change{
        .coins = choice.coins, .paid = {}, .fee = {}, .change = choice.sum()};
    auto changes = signed_changes(all_as_change, SendOrder{});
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
    // This returns only one payment. If a sweep is needed, the order must itself be that sweep: a
    // payment to the lasting key's address without a topic.
    if (once_->needs_sweep(*plan) && order.payee_at(0) != address_for({}))
        return unexpected{SendError::needs_sweep};
    return draw_up(*plan, order);
}

Result<Decided<keys::UnsignedPayment>, SendError> UserWallet::draw_up(
    keys::CoinChoice choice, const SendOrder& order) const {
    auto outputs = once_->lay_out(choice, as_next_instalment(order), random_for(order));
    if (!outputs) return unexpected{outputs.error()};
    auto payment = keys::prepare_payment(choice.coins, std::move(outputs->value), keyring_,
                                         books_.ledger().parameters().genesis_hash);
    // A payment without change could equal an abandoned one. Another lock height gives it a new id.
    while (books_.graph().find(transaction_id(payment.transaction)) != nullptr)
        ++payment.transaction.lock_height.value;
    return Decided<keys::UnsignedPayment>{std::move(payment), std::move(outputs->changes)};
}

}  // namespace bezant
