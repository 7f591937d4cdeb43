// SPDX-License-Identifier: Apache-2.0
// Finds the refunds of a sale, which a seller can give back in parts. Each part has an order id
// that follows from the sale and a running number, so the books show which parts were paid.
#include "wallet/books/refunds.hpp"

#include <algorithm>

#include "wallet/books/payment_state.hpp"

namespace bezant {

namespace {

PublicKeyHash payer_of(const PaymentFacts& payment) {
    return public_key_hash(payment.transaction.inputs.front().public_key);
}

}  // namespace

// Returns what the wallet has paid under an order id. An output's ids follow it (`ids_after`).
std::optional<Amount> paid_under(const WalletBooks& books, const OrderId& id, bool only_final) {
    const PaymentFacts* const payment = books.payment_with(id);
    if (payment == nullptr || (only_final && payment_state(books, *payment) != PaymentState::final))
        return std::nullopt;
    const Transaction& paying = payment->transaction;
    for (std::size_t i = 0; i < paying.outputs.size(); ++i)
        if (std::ranges::count(ids_after(paying, i), id) > 0) return paying.outputs[i].amount;
    return Amount{};
}

// For the seller: returns the payee and order id of the first part not yet refunded, and the sum
// refunded so far. The sale's topic and order id are in the output after it, a *reference* of
// amount 0. Without one, the sale cannot be refunded.
std::optional<Refund> refund_for(const PaymentFacts& payment, std::size_t output,
                                 const WalletBooks& books, bool only_final) {
    const Transaction& sale = payment.transaction;
    if (output + 1 >= sale.outputs.size() || is_reference(sale, output) ||
        !is_reference(sale, output + 1))
        return std::nullopt;
    return refund_of(payer_of(payment), reference_in(sale.outputs[output + 1]),
                     [&](const OrderId& id) { return paid_under(books, id, only_final); });
}

// A refund's topic is the purchase's order id with another first byte, so all 256 values are tried.
const PaymentFacts* purchase_refunded_by(const PaymentFacts& payment, std::size_t output,
                                         const WalletBooks& books) {
    const PaymentTopic topic = address_paid_by(payment.transaction, output).topic;
    if (!is_kind(topic, TopicKind::refund)) return nullptr;
    OrderId id{topic.bytes};
    for (unsigned first = 0; first <= UINT8_MAX; ++first) {
        id.bytes.front() = static_cast<Byte>(first);
        const PaymentFacts* const purchase = books.payment_with(id);
        if (purchase != nullptr && std::ranges::count(purchase->transaction.outputs,
                                                      payer_of(payment), &Output::owner) > 0)
            return purchase;
    }
    return nullptr;
}

}  // namespace bezant
