// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/chain/archive.hpp"
#include "core/chain/local_chain.hpp"
#include "core/mempool/mempool.hpp"
#include "core/participant/participant.hpp"
#include "sim/checkers/check_failure.hpp"
#include "sim/checkers/ledger_audit.hpp"

namespace bezant::sim {

/// Checks "tip_moves_to_more_work": a tip moves only to a chain with more work, block by block.
[[nodiscard]] CheckResult check_tip_change(const TipChange& change, const BlockTree& blocks,
                                           bool is_equal_work_allowed = false);

/// Checks "pool_is_consistent" for one payment in the pool: it spends coins that neither the chain
/// nor another payment in the pool spends.
[[nodiscard]] CheckResult check_held_payment(TransactionIndex payment, const Mempool& pool,
                                             const LocalChain& chain, const Archive& archive);

/// Checks "pool_is_consistent" for all payments in the pool, and that each coin they spend is on
/// the chain or created by another payment in the pool.
[[nodiscard]] CheckResult check_pool(const Mempool& pool, const LocalChain& chain,
                                     const Archive& archive);

/// Checks "wallet_is_right" in a time that does not depend on how many coins the wallet has: the
/// sum of its confirmed coins is the one that an audit of the same tip has.
[[nodiscard]] CheckResult check_wallet_sum(const Participant& participant,
                                           const LedgerAudit& audit);

/// Checks "wallet_is_right" coin by coin: a wallet's balance is the one that an audit of the same
/// tip has counted, and the sum that it would spend is the one that it says can be spent.
[[nodiscard]] CheckResult check_wallet(const Participant& participant, const LedgerAudit& audit);

}  // namespace bezant::sim
