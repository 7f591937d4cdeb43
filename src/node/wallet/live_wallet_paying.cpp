// SPDX-License-Identifier: Apache-2.0
#include <algorithm>

#include "core/base/check.hpp"
#include "core/crypto/hash.hpp"
#include "core/keys/signing.hpp"
#include "node/store/records.hpp"
#include "node/wallet/live_wallet.hpp"

namespace bezant::node {

using store::Database;
using store::Family;

namespace {

/// Identifies what an order pays, and to whom. Its limits on the cost do not matter.
Hash256 digest_of(const SendOrder& order) {
    Bytes bytes;
    Encoder out{bytes};
    out.u8(static_cast<std::uint8_t>(order.meaning));
    for (const Output& output : order.outputs) encode(out, output);
    return sha256(bytes);
}

/// Makes the receipt. Outputs to keys of the payees count as paid; change goes to other keys.
Receipt receipt_for(const SendOrder& order, const PendingPayment& made) {
    Receipt receipt{.payment = made.payment.id, .paid = {}, .fee = made.payment.fee};
    for (const Output& output : made.transaction.outputs) {
        const auto is_owner = [&](const Output& each) { return each.owner == output.owner; };
        if (std::ranges::any_of(order.outputs, is_owner)) add(receipt.paid, output.amount);
    }
    return receipt;
}

}  // namespace

std::string_view to_text(SendError error) {
    switch (error) {
        case SendError::scanning:
            return "the wallet has not read all blocks yet; try again later";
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
            return "the money is change of too many payments in a row that wait for a block; try "
                   "again after the next block";
        case SendError::no_key_for_change:
            return keys::to_text(keys::KeyringError::no_key_left);
        case SendError::key_of_another:
            return "this idempotency key was used for a payment of another amount or to another "
                   "payee; use a new key for each payment";
        case SendError::locked:
            return keys::to_text(keys::SigningError::locked);
        case SendError::not_written:
            return to_text(WalletError::not_written);
    }
    CHECK(false, "every error has a text");
}

std::string_view to_text(GiveUpError error) {
    switch (error) {
        case GiveUpError::unknown:
            return "the wallet has no payment of this id";
        case GiveUpError::confirmed:
            return "the payment is confirmed: it cannot be given up";
        case GiveUpError::held:
            return "the payment waits for a block in this node's pool: it cannot be given up";
        case GiveUpError::not_written:
            return to_text(WalletError::not_written);
    }
    CHECK(false, "every error has a text");
}

/// Makes the output for change. Its key is new as long as a wallet restored from its words would
/// find it; after that, keys are reused.
Result<Output, SendError> LiveWallet::change_output(Amount amount) {
    auto path = keyring_.issue(keys::KeyBranch::change);
    if (!path) path = keyring_.next_unused(keys::KeyBranch::change);
    if (!path) return unexpected{SendError::no_key_for_change};
    if (!write_position()) return unexpected{SendError::not_written};
    return Output{amount, public_key_hash(keyring_.public_key(*path))};
}

Result<keys::UnsignedPayment, SendError> LiveWallet::prepare(const SendOrder& order,
                                                             Random& random) {
    const auto choice = choose(order, random);
    if (!choice) return unexpected{choice.error()};
    std::vector<Output> outputs = order.outputs;
    if (order.meaning != keys::AmountMeaning::paid) outputs.front().amount = choice->paid;
    if (choice->change > Amount{}) {
        const auto change = change_output(choice->change);
        if (!change) return unexpected{change.error()};
        // A random position, so that the order does not reveal which output is change.
        const auto index = static_cast<std::ptrdiff_t>(random.below(outputs.size() + 1));
        outputs.insert(outputs.begin() + index, *change);
    }
    return keys::prepare_payment(choice->coins, std::move(outputs), keyring_, file_.genesis);
}

Result<Transaction, SendError> LiveWallet::pay(const SendOrder& order, Random& random, Time now) {
    if (!is_unlocked()) return unexpected{SendError::locked};
    const auto payment = prepare(order, random);
    if (!payment) return unexpected{payment.error()};
    const auto done = keys::sign(*payment, keyring_, file_.genesis);
    CHECK(done && done->is_complete(), "an unlocked wallet signs what it prepared");
    if (!keep(order, done->transaction, payment->spent, now))
        return unexpected{SendError::not_written};
    return done->transaction;
}

Result<std::optional<Receipt>, SendError> LiveWallet::made_before(const SendOrder& order) const {
    if (order.idempotency_key.empty()) return std::nullopt;
    if (!is_complete()) return unexpected{SendError::scanning};
    const auto record =
        ledger_.database().get(Family::wallet, keyed_payment_key(id_, order.idempotency_key));
    if (!record) return std::nullopt;
    const auto made = whole(*record, decode_keyed_payment);
    if (!made) ledger_.database().fail(to_text(made.error()));
    if (!has_payment(made->receipt.payment)) return std::nullopt;
    if (made->order != digest_of(order)) return unexpected{SendError::key_of_another};
    return made->receipt;
}

Receipt LiveWallet::receipt_of(const SendOrder& order, const Transaction& payment) const {
    return receipt_for(order, books_.pending.at(transaction_id(payment)));
}

bool LiveWallet::has_payment(const TransactionId& payment) const {
    return books_.pending.contains(payment) ||
           std::ranges::any_of(books_.history,
                               [&](const auto& entry) { return entry.second.id == payment; });
}

bool LiveWallet::keep(const SendOrder& order, const Transaction& payment,
                      const std::vector<Output>& spent, Time now) {
    PendingPayment pending{.payment = meaning_of(payment, transaction_id(payment), spent, keyring_),
                           .transaction = payment,
                           .full_id = full_transaction_id(payment),
                           .rivals = {}};
    pending.payment.time = wallet_seconds(now);
    Database::Batch batch{ledger_.database()};
    batch.put(Family::wallet, pending_key(id_, pending.payment.id), store::bytes_of(pending));
    if (!order.idempotency_key.empty()) {
        batch.put(Family::wallet, keyed_payment_key(id_, order.idempotency_key),
                  store::bytes_of(KeyedPayment{receipt_for(order, pending), digest_of(order)}));
    }
    if (!ledger_.database().write(std::move(batch))) return false;
    const TransactionId id = pending.payment.id;
    free_.add(books_.pending.insert_or_assign(id, std::move(pending)).first->second);
    return true;
}

bool LiveWallet::write_pending(const PendingPayment& pending) {
    Database::Batch batch{ledger_.database()};
    batch.put(Family::wallet, pending_key(id_, pending.payment.id), store::bytes_of(pending));
    return ledger_.database().write(std::move(batch)).has_value();
}

std::vector<Transaction> LiveWallet::to_submit() const {
    std::vector<Transaction> payments;
    const auto waiting = this->waiting();
    for (const TransactionId& id : parents_first(books_.pending)) {
        const auto found = waiting.find(id);
        if (found != waiting.end() && !is_held(*found->second))
            payments.push_back(found->second->transaction);
    }
    return payments;
}

Result<void, GiveUpError> LiveWallet::give_up(const TransactionId& payment) {
    const auto found = books_.pending.find(payment);
    if (found == books_.pending.end())
        return unexpected{has_payment(payment) ? GiveUpError::confirmed : GiveUpError::unknown};
    if (is_held(found->second)) return unexpected{GiveUpError::held};
    const std::set<TransactionId> gone = with_descendants(books_.pending, {payment});
    Database::Batch batch{ledger_.database()};
    for (const TransactionId& id : gone) batch.remove(Family::wallet, pending_key(id_, id));
    if (!ledger_.database().write(std::move(batch))) return unexpected{GiveUpError::not_written};
    for (const TransactionId& id : gone) books_.pending.erase(id);
    free_.follow({}, next_height());
    return {};
}

}  // namespace bezant::node
