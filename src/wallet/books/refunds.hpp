// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>

#include "wallet/books/order_ids.hpp"
#include "wallet/books/wallet_books.hpp"

namespace bezant {

// On a network with a currency, a seller can refund a payment, also in parts. The original payment
// is the seller's *sale*, and the buyer's *purchase*. Each refund's order id follows from the
// sale and the refund's number (`refund_of`), so the books alone tell which refunds were made.

/// Returns what the wallet has paid under an id. Returns nothing if no payment uses the id, if that
/// payment has failed or, with `only_final`, if it is not final.
[[nodiscard]] std::optional<Amount> paid_under(const WalletBooks& books, const OrderId& id,
                                               bool only_final);

/// For the seller: returns the payee and order id for a sale's next refund, and the sum refunded so
/// far; nothing if `output` cannot be refunded. Refunds that are not final yet count as made, so
/// that none is made twice. With `only_final` they do not count: the result may then name a pending
/// refund, and must not be paid.
[[nodiscard]] std::optional<Refund> refund_for(const PaymentFacts& payment, std::size_t output,
                                               const WalletBooks& books, bool only_final = false);

/// For the buyer: returns the purchase that an output refunds; null if it is no refund, or does not
/// come from the payee of that purchase.
[[nodiscard]] const PaymentFacts* purchase_refunded_by(const PaymentFacts& payment,
                                                       std::size_t output,
                                                       const WalletBooks& books);

}  // namespace bezant
