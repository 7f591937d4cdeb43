// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/support/altered_block.hpp"

#include "core/base/check.hpp"
#include "core/crypto/mining_kernel.hpp"
#include "core/ledger/codec.hpp"
#include "core/ledger/mining_work.hpp"
#include "core/participant/messages/message_codec.hpp"

namespace bezant::sim {

namespace {

constexpr Amount added_value = bezants(1);

/// Returns the message as its receiver decodes it. The altered body does not change the header, so
/// the archive has no index for the altered block.
Message message_of(Archive& archive, BlockIndex original, const Block& altered) {
    Bytes bytes = encode_message(BlockMessage{.block = original}, archive);
    constexpr std::size_t kind_bytes = 1;
    const Bytes body = encoded(altered);
    bytes.resize(kind_bytes);
    bytes.insert(bytes.end(), body.begin(), body.end());
    return decode_message(bytes, archive);
}

}  // namespace

void sign_as_miner(Block& block, Amount claim, const SigningKey& miner,
                   const Parameters& parameters) {
    Transaction& coinbase = block.transactions.front();
    coinbase.inputs.front().public_key = miner.public_key();
    coinbase.outputs.clear();
    if (claim > Amount{})
        coinbase.outputs = {{.amount = claim, .owner = public_key_hash(miner.public_key())}};
    const Hash256 message = coinbase_signature_message(
        coinbase, block.header.previous, payments_merkle_root(block), parameters.genesis_hash);
    coinbase.inputs.front().signature = miner.sign(message.view());
}

void redo_work(BlockHeader& header, const Parameters& parameters) {
    if (parameters.proof_of_work == ProofOfWork::sampled) return;
    constexpr std::uint64_t all_nonces = std::uint64_t{UINT32_MAX} + 1;
    if (const auto nonce = search_nonces(mining_work_of(header), 0, all_nonces))
        header.nonce = *nonce;
}

std::optional<BuriedPayment> find_buried(const Archive& archive, BlockIndex tip,
                                         std::uint32_t depth_min) {
    const BlockTree& blocks = archive.blocks();
    for (std::uint32_t at = 1; at + depth_min <= blocks[tip].height.value; ++at) {
        const BlockIndex block = blocks.ancestor(tip, Height{at});
        const auto body = archive.body(block);
        if (body.size() > 1) return BuriedPayment{.block = block, .payment = body.back()};
    }
    return std::nullopt;
}

std::vector<AlteredBlock> alter(const Archive& archive, const BuriedPayment& buried,
                                const SigningKey& tamperer) {
    const Parameters& parameters = archive.parameters();
    const Height height = archive.blocks()[buried.block].height;
    std::vector<AlteredBlock> versions;
    Block block = archive.assemble(buried.block);
    const auto keep = [&](std::string what) {
        versions.push_back({.what = std::move(what), .block = block});
    };

    Amount& amount = block.transactions.back().outputs.front().amount;
    const Amount before = amount;
    amount.value += added_value.value;
    keep("sends the block with " + to_text(amount) + " BZT in place of " + to_text(before));
    block.header.merkle_root = merkle_root(block);
    keep("also corrects the merkle root, the block's hash of its payments");
    if (parameters.proof_of_work == ProofOfWork::searched) {
        redo_work(block.header, parameters);
        keep("also mines the block again");
    }
    sign_as_miner(block, subsidy_at(height, parameters), tamperer, parameters);
    block.header.merkle_root = merkle_root(block);
    redo_work(block.header, parameters);
    keep("also signs the block as its new miner");
    block.transactions.pop_back();
    sign_as_miner(block, subsidy_at(height, parameters), tamperer, parameters);
    block.header.merkle_root = merkle_root(block);
    redo_work(block.header, parameters);
    keep("leaves the payment out instead, and signs the block as its new miner");
    return versions;
}

Lie lie_of(Archive& archive, BlockIndex tip, BlockIndex original, const Block& altered) {
    const BlockTree& blocks = archive.blocks();
    const bool same_header = altered.header == blocks[original].header;
    const auto told = same_header ? original : archive.add_block(altered);
    CHECK(told, "an altered block whose merkle root fits is on a known parent");
    Headers headers;
    for (Height at{1}; at < blocks[original].height; at = next(at))
        headers.headers.push_back(blocks.ancestor(tip, at));
    headers.headers.push_back(*told);
    return {.announcement = std::move(headers),
            .block = *told,
            .answer = same_header ? message_of(archive, original, altered)
                                  : Message{BlockMessage{.block = *told}},
            .is_for_newcomers = true};
}

}  // namespace bezant::sim
