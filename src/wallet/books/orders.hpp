// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <set>

#include "wallet/books/once_rule.hpp"

namespace bezant {

// Chooses the coins that pay an order, with regard to the wallet's earlier attempts at it.

/// Returns a hash of an order's payees, its amounts, and whether the fee comes out of those
/// (AmountMeaning). It ignores topics and fees.
[[nodiscard]] Hash256 digest_of(const SendOrder& order);

/// Returns whether a payment gives at least one of an order's payees the amount that the order has
/// for her. Any amount matches if the order takes its fee from the amount, or pays a request.
[[nodiscard]] bool repeats(const SendOrder& order, const PaymentFacts& payment);

/// Chooses the coins for an order. A lost or abandoned payment may still be confirmed, so if the
/// order repeats one, the coins or an order id must keep any chain from having both. `of_key` are
/// the earlier payments with the order's idempotency key or order ids (OnceRule::attempts_at).
[[nodiscard]] PaymentPlanner::Plan plan_order(const SendOrder& order, WalletBooks& books,
                                              const OnceRule& rule,
                                              const std::set<TransactionId>& of_key,
                                              const Random& random);

}  // namespace bezant
