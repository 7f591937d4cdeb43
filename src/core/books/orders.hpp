// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <set>

#include "core/books/payment_plan.hpp"
#include "core/books/wallet_state.hpp"

namespace bezant {

// From an order to the coins that pay it.

/// Identifies what an order pays, and to whom. Its limits on the cost do not matter.
[[nodiscard]] Hash256 digest_of(const SendOrder& order);

/// Returns whether a payment gives one of an order's payees what the order gives them. An amount
/// may differ if a fee is taken from it, or if it is for a request.
[[nodiscard]] bool repeats(const SendOrder& order, const PaymentFacts& payment);

/// Chooses the coins for an order. If it repeats a lost or abandoned payment, no chain can have
/// both. `of_key` are the earlier payments of its idempotency key or, on a network with a currency,
/// of any of its ids.
[[nodiscard]] PaymentPlanner::Plan plan_order(const SendOrder& order, WalletBooks& books,
                                              const std::set<TransactionId>& of_key,
                                              WalletState state, Time now, const Random& random);

/// Returns the payments that use an id of an order, whatever their status.
[[nodiscard]] std::set<TransactionId> users_of_ids(const SendOrder& order, const WalletBooks& books,
                                                   const keys::Keyring& keyring);

/// Finds the payment of an order on a network with a currency, from the chain and the mempool
/// alone. It returns null if none of its ids is in use: then it may be paid, because the ledger
/// confirms either the new payment or an earlier one that has failed or is unknown here. It fails
/// if an id is in use for something else.
[[nodiscard]] Result<const PaymentFacts*, SendError> payment_by_ids(const SendOrder& order,
                                                                    const WalletBooks& books);

}  // namespace bezant
