// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/unordered/unordered_flat_map.hpp>
#include <cstdint>
#include <span>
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
/// Branches that grow far apart, as in a partition, get a copy of the ledger each. A move takes
/// time in proportion to the blocks between the nearest ledger and the new block, plus O(log n) for
/// each ledger.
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
    ///
    /// `tips` are the blocks on which branches may still grow. A move that copies a ledger drops
    /// the copies that are nearest to none of them, so at most two more ledgers than tips remain.
    [[nodiscard]] CheckResult move_to(BlockIndex block, std::span<const BlockIndex> tips = {});

    /// Forgets how to undo blocks up to this one. From then on, the audit moves only to blocks that
    /// are built on it. The audit must be at this block or above it.
    void prune_below(BlockIndex block);

    [[nodiscard]] BlockIndex at() const { return ledger_.at; }
    /// The sum of all unspent coins, updated with each block. O(1).
    [[nodiscard]] Amount supply() const { return Amount{ledger_.supply}; }
    /// Adds up all unspent coins. O(coins).
    [[nodiscard]] Amount recount() const;
    [[nodiscard]] std::uint64_t coin_count() const { return ledger_.coins.size(); }
    [[nodiscard]] Amount balance_of(const PublicKeyHash& owner) const;
    /// The sum of the fees of all blocks up to this one.
    [[nodiscard]] Amount fees() const { return Amount{ledger_.fees}; }
    /// How many times a block was applied or undone.
    [[nodiscard]] std::uint64_t work() const { return work_; }
    [[nodiscard]] std::size_t ledger_count() const { return 1 + copies_.size(); }

private:
    /// The unspent coins after one block, and their sums.
    struct Ledger {
        BlockIndex at = genesis_index;
        boost::unordered_flat_map<OutPoint, Output, OutPointHasher> coins;
        boost::unordered_flat_map<PublicKeyHash, std::uint64_t, DigestHasher> balances;
        std::uint64_t supply = 0;
        std::uint64_t fees = 0;
    };
    /// What is needed to undo a block.
    struct Step {
        std::vector<std::pair<OutPoint, Output>> spent;
        std::vector<OutPoint> created;
        std::uint64_t fees = 0;
    };

    [[nodiscard]] Ledger& nearest_to(BlockIndex block);
    void keep_copy(std::span<const BlockIndex> tips);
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
    Ledger ledger_;
    std::vector<Ledger> copies_;  ///< at other blocks
    boost::unordered_flat_map<std::uint32_t, Step>
        steps_;                       ///< by block, for all that were applied and not pruned
    IndexSet verified_;               ///< payments whose signatures are valid
    std::uint64_t coins_undone_ = 0;  ///< since the last copy was made
    std::uint64_t work_ = 0;
    CountAllowance recounts_{65'536};
};

}  // namespace bezant::sim
