// SPDX-License-Identifier: Apache-2.0
#include "sim/checkers/ledger_audit.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "core/base/check.hpp"
#include "core/base/hex.hpp"
#include "core/ledger/reference.hpp"

namespace bezant::sim {

namespace {

/// All coins are added up again after this many blocks, or later if they are many
/// (CountAllowance).
constexpr std::uint32_t blocks_between_recounts = 256;
/// A move that undoes more blocks may copy the ledger. Ordinary stale blocks need no copy.
constexpr std::uint32_t short_branch_blocks = 8;

std::string name_of(BlockIndex block, const Archive& archive) {
    const BlockNode& node = archive.blocks()[block];
    return fmt::format("block {} ({})", node.height.value,
                       to_hex_reversed(node.hash.view()).substr(0, 16));
}

std::string name_of(const OutPoint& outpoint) {
    return fmt::format("coin {}:{}", to_hex_reversed(outpoint.transaction.view()).substr(0, 16),
                       outpoint.index);
}

std::uint64_t sum_of(const std::vector<Output>& outputs) {
    std::uint64_t sum = 0;
    for (const Output& output : outputs) sum += output.amount.value;
    return sum;
}

}  // namespace

LedgerAudit::LedgerAudit(const Archive& archive, SignatureVerifier& signatures)
    : archive_(archive), signatures_(signatures) {
    Step step;
    for (const TransactionIndex transaction : archive_.body(genesis_index)) {
        create(transaction, step);
    }
}

CheckResult LedgerAudit::move_to(BlockIndex block, std::span<const BlockIndex> tips) {
    const BlockTree& blocks = archive_.blocks();
    if (Ledger& nearest = nearest_to(block); &nearest != &ledger_) std::swap(nearest, ledger_);
    const BlockIndex fork = blocks.fork_point(ledger_.at, block);
    const std::uint32_t depth = blocks.height_of(ledger_.at).value - blocks.height_of(fork).value;
    // A copy waits until undoing has cost as much, so copying never dominates the cost.
    if (depth > short_branch_blocks && coins_undone_ >= coin_count()) keep_copy(tips);
    while (ledger_.at != fork) undo(ledger_.at);
    const Height goal = blocks[block].height;
    for (Height height = next(blocks[fork].height); height <= goal; height = next(height)) {
        if (auto failure = apply(blocks.ancestor(block, height))) return failure;
    }
    return std::nullopt;
}

LedgerAudit::Ledger& LedgerAudit::nearest_to(BlockIndex block) {
    const BlockTree& blocks = archive_.blocks();
    const auto distance = [&](const Ledger& ledger) {
        return blocks.height_of(ledger.at).value + blocks.height_of(block).value -
               2 * blocks.height_of(blocks.fork_point(ledger.at, block)).value;
    };
    const auto copy = std::ranges::min_element(copies_, {}, distance);
    return copy != copies_.end() && distance(*copy) < distance(ledger_) ? *copy : ledger_;
}

void LedgerAudit::keep_copy(std::span<const BlockIndex> tips) {
    std::set<BlockIndex> needed;
    for (const BlockIndex tip : std::set(tips.begin(), tips.end()))
        needed.insert(nearest_to(tip).at);
    std::erase_if(copies_, [&](const Ledger& copy) { return !needed.contains(copy.at); });
    copies_.push_back(ledger_);
    coins_undone_ = 0;
}

void LedgerAudit::prune_below(BlockIndex block) {
    const BlockTree& blocks = archive_.blocks();
    CHECK(blocks.is_ancestor(block, ledger_.at), "only blocks below the audit's can be pruned");
    std::erase_if(copies_, [&](const Ledger& copy) { return !blocks.is_ancestor(block, copy.at); });
    boost::unordered::erase_if(steps_, [&](const auto& step) {
        return blocks[BlockIndex{step.first}].height <= blocks[block].height;
    });
}

CheckResult LedgerAudit::apply(BlockIndex block) {
    ++work_;
    Step step;
    const auto body = archive_.body(block);
    for (std::size_t i = 1; i < body.size(); ++i) {
        if (auto failure = apply_payment(body[i], step)) {
            failure->detail = name_of(block, archive_) + ": " + failure->detail;
            return failure;
        }
    }
    if (auto failure = apply_coinbase(block, step)) return failure;
    ledger_.fees += step.fees;
    ledger_.at = block;
    steps_[block.value] = std::move(step);
    if (auto failure = check_sums(block)) return failure;
    return check_shown_coins(block);
}

void LedgerAudit::undo(BlockIndex block) {
    const Step& step = steps_.at(block.value);
    ++work_;
    coins_undone_ += step.spent.size() + step.created.size();
    for (const auto& [outpoint, output] : step.spent) put(outpoint, output);
    for (const OutPoint& outpoint : step.created) {
        const auto coin = ledger_.coins.find(outpoint);
        CHECK(coin != ledger_.coins.end(),
              "a block is undone after the blocks that were built on it");
        take(outpoint, Output{coin->second});
    }
    ledger_.fees -= step.fees;
    ledger_.at = archive_.blocks()[block].parent;
}

CheckResult LedgerAudit::apply_payment(TransactionIndex payment, Step& step) {
    const TransactionFact& fact = archive_.transactions()[payment];
    std::vector<Output> spent;
    for (const Input& input : fact.transaction.inputs) {
        const auto coin = ledger_.coins.find(input.previous);
        if (coin == ledger_.coins.end()) {
            return CheckFailure{"no_double_spend", "payment spends " + name_of(input.previous) +
                                                       ", which is spent or never existed"};
        }
        const Output output = coin->second;
        take(input.previous, output);
        step.spent.emplace_back(input.previous, output);
        spent.push_back(output);
    }
    if (auto failure = check_signatures(payment, spent)) return failure;
    const std::uint64_t in = sum_of(spent);
    const std::uint64_t out = sum_of(fact.transaction.outputs);
    if (out > in) {
        return CheckFailure{"supply_conserved",
                            fmt::format("a payment creates {} units from {}", out, in)};
    }
    step.fees += in - out;
    create(payment, step);
    return std::nullopt;
}

CheckResult LedgerAudit::check_signatures(TransactionIndex payment,
                                          const std::vector<Output>& spent) {
    // The signed message names the coins with their amounts and owners, so one check is enough.
    if (!verified_.insert(payment.value)) return std::nullopt;
    const Transaction& transaction = archive_.transactions()[payment].transaction;
    const Hash256 message =
        signature_message(transaction, spent, archive_.parameters().genesis_hash);
    for (std::size_t i = 0; i < spent.size(); ++i) {
        const Input& input = transaction.inputs[i];
        const bool owned = public_key_hash(input.public_key) == spent[i].owner;
        if (owned && signatures_.is_valid(input.public_key, message, input.signature)) continue;
        return CheckFailure{"signatures_explain_balances",
                            "the owner of " + name_of(input.previous) + " did not sign"};
    }
    return std::nullopt;
}

CheckResult LedgerAudit::apply_coinbase(BlockIndex block, Step& step) {
    const TransactionIndex coinbase = archive_.body(block).front();
    const std::uint64_t claimed = sum_of(archive_.transactions()[coinbase].transaction.outputs);
    const Amount subsidy = subsidy_at(archive_.blocks()[block].height, archive_.parameters());
    if (claimed > subsidy.value + step.fees) {
        return CheckFailure{
            "supply_conserved",
            fmt::format("{}: the miner takes {} units; subsidy {}, fees {}",
                        name_of(block, archive_), claimed, subsidy.value, step.fees)};
    }
    create(coinbase, step);
    return std::nullopt;
}

CheckResult LedgerAudit::check_sums(BlockIndex block) {
    const Height height = archive_.blocks()[block].height;
    const Amount in_archive = archive_.sums(block).supply;
    const Amount most = scheduled_supply(height, archive_.parameters());
    const bool recounts =
        height.value % blocks_between_recounts == 0 && recounts_.allows(coin_count());
    if (supply() == in_archive && supply() <= most && (!recounts || recount() == supply())) {
        return std::nullopt;
    }
    return CheckFailure{
        "supply_conserved",
        fmt::format("{}: {} units counted, {} in the archive, {} allowed", name_of(block, archive_),
                    ledger_.supply, in_archive.value, most.value)};
}

CheckResult LedgerAudit::check_shown_coins(BlockIndex block) const {
    const CoinsAtTip shown = archive_.coins_at(block);
    for (const TransactionIndex transaction : archive_.body(block)) {
        const TransactionFact& fact = archive_.transactions()[transaction];
        for (const auto* touched : {&fact.spends, &fact.creates}) {
            for (const CoinIndex coin : *touched) {
                const OutPoint& outpoint = archive_.coins().outpoint(coin);
                const bool is_unspent = ledger_.coins.contains(outpoint);
                if ((shown.at(coin).state == CoinState::unspent) == is_unspent) continue;
                return CheckFailure{"same_tip_same_ledger",
                                    fmt::format("{}: {} is {} but the archive has it as {}",
                                                name_of(block, archive_), name_of(outpoint),
                                                is_unspent ? "unspent" : "not unspent",
                                                is_unspent ? "spent" : "unspent")};
            }
        }
    }
    return std::nullopt;
}

void LedgerAudit::create(TransactionIndex transaction, Step& step) {
    const TransactionFact& fact = archive_.transactions()[transaction];
    for (std::uint32_t i = 0; i < fact.transaction.outputs.size(); ++i) {
        const OutPoint outpoint = coin_created_by(fact.transaction, fact.id, i);
        put(outpoint, output_stored_for(fact.transaction, i));
        step.created.push_back(outpoint);
    }
}

void LedgerAudit::put(const OutPoint& outpoint, const Output& output) {
    const bool is_new = ledger_.coins.emplace(outpoint, output).second;
    CHECK(is_new, "no two coins of a ledger have the same outpoint");
    ledger_.balances[output.owner] += output.amount.value;
    ledger_.supply += output.amount.value;
}

void LedgerAudit::take(const OutPoint& outpoint, const Output& output) {
    ledger_.coins.erase(outpoint);
    ledger_.balances[output.owner] -= output.amount.value;
    ledger_.supply -= output.amount.value;
}

Amount LedgerAudit::recount() const {
    std::uint64_t sum = 0;
    for (const auto& [outpoint, output] : ledger_.coins) sum += output.amount.value;
    return Amount{sum};
}

Amount LedgerAudit::balance_of(const PublicKeyHash& owner) const {
    const auto found = ledger_.balances.find(owner);
    return found == ledger_.balances.end() ? Amount{} : Amount{found->second};
}

}  // namespace bezant::sim
