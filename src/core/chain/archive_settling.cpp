// SPDX-License-Identifier: Apache-2.0
// How an archive without a storage forgets what no participant will ask for again.
//
// Once all participants build on a settled block, coins are only asked about as they are after it
// or after a block above it. So a coin that is spent there, or that was created on another branch,
// is needed only by transactions that refer to it.
#include "core/base/check.hpp"
#include "core/chain/archive.hpp"
#include "core/chain/forget_facts.hpp"

namespace bezant {

void Archive::forget_settled(BlockIndex block, const HeldFacts& held) {
    CHECK(!has_storage(), "an archive with a storage forgets by forget_buried");
    CHECK(block_violations_.is_valid(block), "a settled block was found valid");
    HeldFacts kept = held;
    hold_unconfirmed(facts_, block, kept);
    const Height height = facts_.blocks[block].height;
    facts_.bodies.forget_if([&](BlockIndex buried) {
        if (buried == genesis_index || facts_.blocks[buried].height >= height || held.holds(buried))
            return false;
        outlines_.emplace(buried, outline(buried));
        return true;
    });
    kept = with_dependencies(facts_, std::move(kept));
    payments_settled_ += retire_transactions_but(kept, block, facts_);
}

bool Archive::all_judged() const {
    for (std::uint32_t i = 0; i < facts_.blocks.size(); ++i)
        if (!block_violations_.has_verdict(BlockIndex{i})) return false;
    return true;
}

Archive::Outline Archive::outline(BlockIndex block) const {
    CHECK(block != genesis_index, "the genesis block has no miner");
    if (const auto known = outlines_.find(block); known != outlines_.end()) return known->second;
    const std::span<const TransactionIndex> transactions = body(block);
    const Transaction& coinbase = facts_.transactions[transactions.front()].transaction;
    return {.transactions = static_cast<std::uint32_t>(transactions.size()),
            .miner = coinbase.inputs.front().public_key};
}

}  // namespace bezant
