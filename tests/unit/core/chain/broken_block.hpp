// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <vector>

#include "tests/support/broken_payment.hpp"
#include "tests/support/chain_builder.hpp"

namespace bezant::test {

/// A block of a builder that is to break a rule.
struct BreakableBlock {
    Block& block;
    const ChainBuilder& builder;
    std::size_t parent;  ///< its number
    Random& random;

    [[nodiscard]] Transaction& coinbase() const { return block.transactions.front(); }
    [[nodiscard]] Transaction& any_payment() const {
        return block.transactions.at(1 + random.below(block.transactions.size() - 1));
    }
    /// The last one on the chain of the parent, if there is any.
    [[nodiscard]] Transaction earlier_payment() const {
        std::size_t at = parent;
        while (at != 0 && builder[at].block.transactions.size() < 2) at = builder[at].parent;
        return at == 0 ? any_payment() : builder[at].block.transactions.back();
    }
    void add(Transaction transaction) const {
        block.transactions.push_back(std::move(transaction));
    }
    /// Adds a payment that spends a coinbase's first coin, if it has one.
    void add_payment_of(const Transaction& coinbase) const {
        if (coinbase.outputs.empty()) return;
        const Spend spend = ChainBuilder::spend_of(coinbase, 0);
        add(make_payment(std::span{&spend, 1}, {spend.coin}, builder.parameters()));
    }
};

/// A change to a block with payments, and the rule that it may break.
struct BlockBreach {
    Reason reason;
    void (*commit)(const BreakableBlock& at);
};

inline const std::vector<BlockBreach>& block_breaches() {
    static const std::vector<BlockBreach> breaches{
        {Reason::unknown_block_version, [](auto& at) { ++at.block.header.version; }},
        {Reason::malformed_target, [](auto& at) { at.block.header.target = {}; }},
        {Reason::insufficient_work, [](auto&) {}},
        {Reason::wrong_target, [](auto& at) { --at.block.header.target.value; }},
        {Reason::time_too_early,
         [](auto& at) {
             at.block.header.time = at.builder.context_of(at.parent).median_time_past;
         }},
        {Reason::missing_coinbase, [](auto& at) { at.block.transactions.clear(); }},
        {Reason::missing_coinbase,
         [](auto& at) { at.block.transactions.erase(at.block.transactions.begin()); }},
        {Reason::missing_coinbase,
         [](auto& at) { at.coinbase().inputs.push_back(at.any_payment().inputs.front()); }},
        {Reason::extra_coinbase, [](auto& at) { at.add(Transaction{at.coinbase()}); }},
        {Reason::coinbase_wrong_height, [](auto& at) { ++at.coinbase().lock_height.value; }},
        {Reason::coinbase_bad_signature,
         [](auto& at) { at.coinbase().inputs.front().signature.bytes[3] ^= 1U; }},
        {Reason::oversized_transaction,
         [](auto& at) {
             at.coinbase().outputs.assign(
                 at.builder.parameters().transaction_bytes_max / output_bytes, {Amount{1}, {}});
         }},
        {Reason::unknown_transaction_version, [](auto& at) { ++at.coinbase().version; }},
        {Reason::zero_output, [](auto& at) { at.coinbase().outputs.push_back({}); }},
        {Reason::amount_overflow,
         [](auto& at) {
             at.coinbase().outputs.insert(at.coinbase().outputs.end(), 2,
                                          {Amount{UINT64_MAX / 2 + 1}, {}});
         }},
        {Reason::coinbase_overclaims,
         [](auto& at) { at.coinbase().outputs.push_back({Amount{1}, {}}); }},
        {Reason::coin_already_spent, [](auto& at) { at.add(Transaction{at.any_payment()}); }},
        {Reason::coin_already_spent, [](auto& at) { at.add(at.earlier_payment()); }},
        // From another branch: it may be valid or locked, and its coins spent or unknown.
        {Reason::unknown_coin,
         [](auto& at) { at.add(Transaction{at.random.pick(at.builder.payments())}); }},
        {Reason::unknown_coin,
         [](auto& at) { std::swap(at.any_payment(), at.block.transactions.back()); }},
        // The coinbase is mature one block later.
        {Reason::immature_coinbase,
         [](auto& at) {
             at.add_payment_of(at.builder[at.builder[at.parent].parent].block.transactions.front());
         }},
        {Reason::immature_coinbase, [](auto& at) { at.add_payment_of(at.coinbase()); }},
    };
    return breaches;
}

/// Completes the block as a miner would, so that it breaks no other rule.
inline void cover_up(Block& block, Reason reason, const ChainBuilder& builder) {
    const bool is_signed = reason == Reason::coinbase_bad_signature;
    if (!is_signed && !block.transactions.empty() && block.transactions.front().is_coinbase())
        builder.sign_coinbase_again(block);
    commit(block);
    const auto target = target_from_compact(block.header.target);
    if (!target) return;
    mine(block.header);
    if (reason != Reason::insufficient_work) return;
    while (meets_target(block_hash(block.header), *target)) ++block.header.nonce;
}

/// The number of changes that break a payment, and of those that break a block.
inline std::size_t ways_to_break_a_block() {
    return payment_breaches.size() + block_breaches().size();
}

/// Changes a block with payments in the way of this number; does nothing if there is none.
inline void break_block(const BreakableBlock& at, std::size_t way) {
    if (way < payment_breaches.size()) {
        const PaymentBreach& breach = payment_breaches.at(way);
        break_payment(at.any_payment(), breach, at.builder);
        cover_up(at.block, breach.reason, at.builder);
    } else if (way < ways_to_break_a_block()) {
        const BlockBreach& breach = block_breaches()[way - payment_breaches.size()];
        breach.commit(at);
        cover_up(at.block, breach.reason, at.builder);
    }
}

}  // namespace bezant::test
