// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "core/base/amount.hpp"
#include "core/chain/fact_index.hpp"
#include "core/rules/reason.hpp"

namespace bezant {

// Reasons why a payment is not added to the pool.

struct AlreadyHeld {};
struct AlreadyConfirmed {};

/// The payment is valid, but spends a coin that a payment in the pool spends: an attempted double
/// spend. Or the two have the same payer and id, and `coin` is that of the id: an order was
/// repeated. The one seen first stays.
struct Conflict {
    TransactionIndex held = no_transaction;
    CoinIndex coin = no_coin;
};

/// The payment spends unknown coins. It is kept as an orphan until the payments that create them
/// arrive.
struct MissingParents {
    std::vector<CoinIndex> coins;
};

struct FeeTooLow {
    Amount offered;
    Amount required;
};

/// An output is so small that it is not worth the fee of spending it.
struct Dust {
    Amount output;
    Amount limit;
};

/// The payment would have too many unconfirmed ancestors, or give one of them too many descendants.
struct TooLongChain {};

/// The pool is full of payments that pay more. If the payment was added first and then evicted,
/// `evicted` lists it and the others that were evicted with it.
struct PoolFull {
    std::vector<TransactionIndex> evicted;
};

/// The payment breaks a consensus rule in the next block.
struct Invalid {
    Rejection rejection;
};

using Refusal = std::variant<AlreadyHeld, AlreadyConfirmed, Conflict, MissingParents, FeeTooLow,
                             TooLongChain, PoolFull, Invalid, Dust>;

/// The name of the refusal, such as "conflict" or "fee_too_low"; for Invalid, that of the rule.
[[nodiscard]] std::string_view to_text(const Refusal& refusal);
/// The name and, for Invalid, where the rule is broken and how.
[[nodiscard]] std::string full_text(const Refusal& refusal);

}  // namespace bezant
