// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/unordered/unordered_flat_map.hpp>
#include <cstdint>
#include <utility>
#include <vector>

#include "core/chain/archive.hpp"
#include "core/chain/tables/index_set.hpp"
#include "core/rules/coin_view.hpp"
#include "sim/checkers/check_failure.hpp"
#include "sim/checkers/count_allowance.hpp"

namespace bezant::sim {

/// Computes the ledger independently, from the bytes of blocks alone: the unspent coins after one
/// block, in a plain table that moves from block to block. It shares only hashes and signatures
/// with the rules, and none of their verdicts.
///
/// It takes the memory of one ledger. A move takes time in proportion to the blocks between the old
/// and the new block.
class LedgerAudit {
public:
    /// Begins after the genesis block. The verifier may remember earlier verdicts. Both must
    /// outlive the audit.
    LedgerAudit(const Archive& archive, SignatureVerifier& signatures);

    /// Moves to this block, and checks each block on the way. The bodies of all its ancestors must
    /// be in the archive. After a failure, which names the broken check, the audit must not be used
    /// any more. The checks:
    /// - no_double_spend: every input spends an unspent coin;
    /// - signatures_explain_balances: the key that owns the coin has signed;
    /// - supply_conserved: only miners create money, and no more than the subsidy; the sum of all
    ///   coins is the one in the archive, and no more than the schedule has issued;
    /// - same_tip_same_ledger: the archive has the same unspent coins on this block as the audit.
    [[nodiscard]] CheckResult move_to(BlockIndex block);

    /// Forgets how to undo blocks up to this one. From then on, the audit moves only to blocks that
    /// are built on it. The audit must be at this block or above it.
    void prune_below(BlockIndex block);

    [[nodiscard]] BlockIndex at() const { return at_; }
    /// The sum of all unspent coins, updated with each block. O(1).
    [[nodiscard]] Amount supply() const { return Amount{supply_}; }
    /// Adds up all unspent coins. O(coins).
    [[nodiscard]] Amount recount() const;
    [[nodiscard]] std::uint64_t coin_count() const { return coins_.size(); }
    [[nodiscard]] Amount balance_of(const PublicKeyHash& owner) const;
    /// The sum of the fees of all blocks up to this one.
    [[nodiscard]] Amount fees() const { return Amount{fees_}; }

private:
    /// What is needed to undo a block.
    struct Step {
        std::vector<std::pair<OutPoint, Output>> spent;
        std::vector<OutPoint> created;
        std::uint64_t fees = 0;
    };

    [[nodiscard]] CheckResult apply(BlockIndex block);
    void undo(BlockIndex block);
    [[nodiscard]] CheckResult apply_payment(TransactionIndex payment, Step& step);
    [[nodiscard]] CheckResult check_signatures(TransactionIndex payment,
                                               const std::vector<Output>& spent);
    [[nodiscard]] CheckResult apply_coinbase(BlockIndex block, Step& step);
    [[nodiscard]] CheckResult check_sums(BlockIndex block);
    [[nodiscard]] CheckResult check_shown_coins(BlockIndex block) const;
    void create(TransactionIndex transaction, Step& step);
    void put(const OutPoint& outpoint, const Output& output);
    void take(const OutPoint& outpoint, const Output& output);

    const Archive& archive_;
    SignatureVerifier& signatures_;
    BlockIndex at_ = genesis_index;
    boost::unordered_flat_map<OutPoint, Output, OutPointHasher> coins_;
    boost::unordered_flat_map<PublicKeyHash, std::uint64_t, DigestHasher> balances_;
    boost::unordered_flat_map<std::uint32_t, Step>
        steps_;          ///< by block, for all that were applied and not pruned
    IndexSet verified_;  ///< payments whose signatures are valid
    std::uint64_t supply_ = 0;
    std::uint64_t fees_ = 0;
    CountAllowance recounts_{65'536};
};

}  // namespace bezant::sim
