// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <set>

#include "wallet/books/once_rule.hpp"

namespace bezant {

// From an order to the coins that pay it.

/// Identifies what an order pays, and to whom. Its limits on the cost do not matter.
[[nodiscard]] Hash256 digest_of(const SendOrder& order);

/// Returns whether a payment gives one of an order's payees what the order gives them. An amount
/// may differ if a fee is taken from it, or if it is for a request.
[[nodiscard]] bool repeats(const SendOrder& order, const PaymentFacts& payment);

/// Chooses the coins for an order. If it repeats a lost or abandoned payment, no chain can have
/// both. `of_key` are the order's earlier payments (OnceRule::attempts_at).
[[nodiscard]] PaymentPlanner::Plan plan_order(const SendOrder& order, WalletBooks& books,
                                              const OnceRule& rule,
                                              const std::set<TransactionId>& of_key,
                                              const Random& random);

}  // namespace bezant
