// SPDX-License-Identifier: Apache-2.0
#include "core/mempool/block_template.hpp"

#include <algorithm>
#include <bit>
#include <span>

#include "core/base/check.hpp"
#include "core/ledger/codec.hpp"

namespace bezant {

namespace {

/// Maximum length of the number of transactions in a block's encoding: a CompactSize below 2^32.
constexpr std::size_t count_bytes_max = 5;

Transaction unsigned_coinbase(const PublicKey& miner, const PublicKeyHash& paid, Height height,
                              Amount claim) {
    Transaction coinbase;
    coinbase.lock_height = height;
    coinbase.inputs = {Input{OutPoint{{}, coinbase_output_index}, miner, {}}};
    if (claim > Amount{}) coinbase.outputs = {Output{claim, paid}};
    return coinbase;
}

Amount claim_at(Height height, Amount fees, const Parameters& parameters) {
    const auto claim = checked_add(subsidy_at(height, parameters), fees);
    CHECK(claim.has_value(), "subsidy and fees of valid payments are below the maximum supply");
    return *claim;
}

/// Removes the last payments until the limits hold. No payment depends on a later one.
void cut_to(const TemplateLimits& limits, Mempool::Selection& selection,
            const TransactionTable& transactions) {
    std::size_t kept = 0;
    for (std::size_t bytes = 0; kept < selection.payments.size() && bytes < limits.bytes.enough;
         ++kept) {
        bytes += transactions[selection.payments[kept]].bytes;
        if (kept > 0 && bytes > limits.bytes.most) break;
    }
    if (limits.shape == TreeShape::full) kept = std::bit_floor(kept + 1) - 1;
    for (const TransactionIndex payment : std::span{selection.payments}.subspan(kept)) {
        const auto& fee = transactions[payment].fee;
        CHECK(fee, "a payment in the pool was found valid");
        selection.fees.value -= fee->value;
    }
    selection.payments.resize(kept);
}

std::uint32_t header_time(Time now, const ParentContext& parent, const Parameters& parameters) {
    const std::int64_t time = std::max(unix_seconds(now), earliest_time(parent, parameters));
    return static_cast<std::uint32_t>(std::min<std::int64_t>(time, UINT32_MAX));
}

}  // namespace

Block make_block_template(const Archive& archive, const Mempool& pool, BlockIndex tip,
                          const Signer& miner, const PublicKeyHash& paid, Time now,
                          const TemplateLimits& limits) {
    const Parameters& parameters = archive.parameters();
    const ParentContext parent = archive.context_of(tip);
    const Height height = next(parent.height);
    const auto coinbase_with = [&](Amount fees) {
        return unsigned_coinbase(miner.public_key(), paid, height,
                                 claim_at(height, fees, parameters));
    };
    Transaction coinbase = coinbase_with(Amount{1});
    const std::size_t overhead = header_bytes + count_bytes_max + encoded_size(coinbase);
    auto selection = pool.select(parameters.block_bytes_max - overhead, limits.only);
    cut_to(limits, selection, archive.transactions());
    coinbase = coinbase_with(selection.fees);

    Block block;
    block.transactions.reserve(1 + selection.payments.size());
    block.transactions.push_back(std::move(coinbase));
    std::vector<FullTransactionId> ids(1);  // the coinbase has its id once it is signed
    for (const TransactionIndex payment : selection.payments) {
        const TransactionFact& fact = archive.transactions()[payment];
        block.transactions.push_back(fact.transaction);
        ids.push_back(fact.full_id);
    }
    const MerkleRoot payments_root = merkle_root(std::span{ids}.subspan(1));
    block.header.previous = archive.blocks()[tip].hash;
    block.header.time = header_time(now, parent, parameters);
    block.header.target = easiest_target(parent, block.header.time, parameters);
    block.transactions.front().inputs.front().signature =
        miner.sign(coinbase_signature_message(block.transactions.front(), block.header.previous,
                                              payments_root, parameters.genesis_hash)
                       .view());
    ids.front() = full_transaction_id(block.transactions.front());
    block.header.merkle_root = merkle_root(ids);
    return block;
}

}  // namespace bezant
