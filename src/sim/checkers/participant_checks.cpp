// SPDX-License-Identifier: Apache-2.0
#include "sim/checkers/participant_checks.hpp"

#include <fmt/format.h>
#include <boost/unordered/unordered_flat_set.hpp>

namespace bezant::sim {

namespace {

bool follows_tree(const TipChange& change, const BlockTree& blocks) {
    BlockIndex at = change.from;
    for (const BlockIndex block : change.disconnected) {
        if (block != at) return false;
        at = blocks[block].parent;
    }
    for (const BlockIndex block : change.connected) {
        if (blocks[block].parent != at) return false;
        at = block;
    }
    return at == change.to;
}

CheckResult compare_with_ledger(Amount owned, const Participant& participant,
                                const LedgerAudit& audit) {
    const Amount counted = audit.balance_of(participant.wallet().owner());
    if (owned == counted) return std::nullopt;
    return CheckFailure{"wallet_is_right", fmt::format("a wallet has {} units, the ledger {}",
                                                       owned.value, counted.value)};
}

}  // namespace

CheckResult check_tip_change(const TipChange& change, const BlockTree& blocks,
                             bool is_equal_work_allowed) {
    if (!follows_tree(change, blocks)) {
        return CheckFailure{"tip_moves_to_more_work",
                            fmt::format("the blocks between index {} and {} are not connected",
                                        change.from.value, change.to.value)};
    }
    const auto order = blocks[change.to].work <=> blocks[change.from].work;
    if (order > 0 || (order == 0 && is_equal_work_allowed)) return std::nullopt;
    return CheckFailure{
        "tip_moves_to_more_work",
        fmt::format("the tip moved from height {} to {} without more work",
                    blocks[change.from].height.value, blocks[change.to].height.value)};
}

CheckResult check_held_payment(TransactionIndex payment, const Mempool& pool,
                               const LocalChain& chain, const Archive& archive) {
    for (const CoinIndex coin : archive.transactions()[payment].spends) {
        if (pool.spender(coin) != payment) {
            return CheckFailure{"pool_is_consistent",
                                fmt::format("payment index {} is in the mempool, but another one "
                                            "there spends coin index {}",
                                            payment.value, coin.value)};
        }
        if (archive.coins().spender_at(coin, chain.tip(), archive.blocks()) != no_block) {
            return CheckFailure{"pool_is_consistent",
                                fmt::format("payment index {} is in the mempool, but the chain has "
                                            "spent coin index {}",
                                            payment.value, coin.value)};
        }
    }
    return std::nullopt;
}

CheckResult check_pool(const Mempool& pool, const LocalChain& chain, const Archive& archive) {
    const std::vector<TransactionIndex> payments = pool.payments();
    boost::unordered_flat_set<TransactionId, DigestHasher> held;
    for (const TransactionIndex payment : payments) held.insert(archive.transactions()[payment].id);
    for (const TransactionIndex payment : payments) {
        if (auto failure = check_held_payment(payment, pool, chain, archive)) return failure;
        for (const CoinIndex coin : archive.transactions()[payment].spends) {
            if (chain.coin(coin).state == CoinState::unspent) continue;
            if (held.contains(archive.coins().outpoint(coin).transaction)) continue;
            return CheckFailure{"pool_is_consistent",
                                fmt::format("payment index {} is in the mempool, but coin index {} "
                                            "does not exist",
                                            payment.value, coin.value)};
        }
    }
    return std::nullopt;
}

CheckResult check_wallet_sum(const Participant& participant, const LedgerAudit& audit) {
    return compare_with_ledger(participant.wallet().confirmed(participant.chain()), participant,
                               audit);
}

CheckResult check_wallet(const Participant& participant, const LedgerAudit& audit) {
    if (auto failure = check_wallet_sum(participant, audit)) return failure;
    const Balance balance = participant.balance();
    if (auto failure = compare_with_ledger(balance.confirmed, participant, audit)) return failure;
    const Amount payable = participant.spendable(Amount{UINT64_MAX});
    if (payable == balance.spendable) return std::nullopt;
    return CheckFailure{"wallet_is_right", fmt::format("a wallet would spend {} units, not {}",
                                                       payable.value, balance.spendable.value)};
}

}  // namespace bezant::sim
