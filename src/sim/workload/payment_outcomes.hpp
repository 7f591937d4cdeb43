// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>

#include "core/chain/archive.hpp"
#include "sim/summary.hpp"

namespace bezant::sim {

/// Counts the payments that were ever made, by what became of them:
/// - confirmed: it is on the chain that ends at `tip`;
/// - rejected: it is in no pool (`is_held`), and it was refused (`was_turned_down`), or spends a
/// coin
///   that is spent or that a rejected payment was to create;
/// - pending: all others.
///
/// Takes time in proportion to the number of transactions.
[[nodiscard]] Summary::Transactions payment_outcomes(
    const Archive& archive, BlockIndex tip, const std::function<bool(TransactionIndex)>& is_held,
    const std::function<bool(TransactionIndex)>& was_turned_down);

/// Returns the payments that a block on this tip could still confirm: their coins are unspent, or
/// are outputs of other such payments.
[[nodiscard]] std::vector<TransactionIndex> confirmable_payments(const Archive& archive,
                                                                 BlockIndex tip);

}  // namespace bezant::sim
