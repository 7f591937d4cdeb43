// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>

#include "wallet/books/order_ids.hpp"
#include "wallet/books/wallet_books.hpp"

namespace bezant {

/// Returns what the wallet has paid under an id; nothing if no payment that may count uses it, or,
/// with `only_final`, no final one.
[[nodiscard]] std::optional<Amount> paid_under(const WalletBooks& books, const OrderId& id,
                                               bool only_final);

/// Returns the next refund of an output that another wallet has paid; see `refund_of`. Refunds that
/// are not final yet count as made, so that none is made twice. With `only_final` they do not: the
/// result is then the first refund that is not final, and must not be paid.
[[nodiscard]] std::optional<Refund> refund_for(const PaymentFacts& payment, std::size_t output,
                                               const WalletBooks& books, bool only_final = false);

/// Returns the wallet's own payment that an output refunds; null if it is no refund, or does not
/// come from the payee of that purchase.
[[nodiscard]] const PaymentFacts* purchase_refunded_by(const PaymentFacts& payment,
                                                       std::size_t output,
                                                       const WalletBooks& books);

}  // namespace bezant
