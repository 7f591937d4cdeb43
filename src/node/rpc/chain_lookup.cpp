// SPDX-License-Identifier: Apache-2.0
#include "node/rpc/chain_lookup.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "core/base/hex.hpp"
#include "core/ledger/codec.hpp"
#include "core/rules/reading.hpp"

namespace bezant::rpc {

Result<BlockIndex, RpcError> find_block(node::RunningNode& node, const BlockHash& hash) {
    const auto block = node.archive().blocks().find(hash);
    if (block && node.participant().chain().has_header(*block)) return *block;
    return fail(ErrorCode::invalid_address_or_key, "the node knows no block with this hash");
}

Result<BlockIndex, RpcError> find_body(node::RunningNode& node, const BlockHash& hash) {
    auto block = find_block(node, hash);
    // The archive keeps the body of a refused block only for a while.
    if (!block || (node.participant().chain().has_body(*block) && node.archive().has_body(*block)))
        return block;
    return fail(ErrorCode::miscellaneous, "the node has only the header of this block");
}

Result<BlockIndex, RpcError> block_at_height(node::RunningNode& node, std::uint32_t height) {
    const LocalChain& chain = node.participant().chain();
    if (height <= chain.height().value) return chain.block_at(Height{height});
    return fail(ErrorCode::invalid_parameter,
                fmt::format("there is no block at height {}: the best chain ends at {}", height,
                            chain.height().value));
}

Result<TransactionIndex, RpcError> find_waiting(node::RunningNode& node, const TransactionId& id) {
    if (const auto payment = node.participant().mempool().find(id)) return *payment;
    return fail(ErrorCode::invalid_address_or_key, "the mempool has no payment with this id");
}

Result<TransactionIndex, RpcError> find_in_block(node::RunningNode& node, BlockIndex block,
                                                 const TransactionId& id) {
    node.load(block);
    const Archive& archive = node.archive();
    const auto body = archive.body(block);
    const auto found = std::ranges::find_if(
        body, [&](TransactionIndex index) { return archive.transactions()[index].id == id; });
    if (found != body.end()) return *found;
    return fail(ErrorCode::invalid_address_or_key, "this block has no transaction with this id");
}

std::optional<Coin> find_unspent(node::RunningNode& node, const OutPoint& outpoint,
                                 bool include_pool) {
    const auto index = node.find_coin(outpoint);
    if (!index) return std::nullopt;
    const Participant& participant = node.participant();
    const CoinLookup found = include_pool
                                 ? participant.mempool().coin(*index, participant.chain().tip())
                                 : participant.chain().coin(*index);
    return found.state == CoinState::unspent ? std::optional{found.coin} : std::nullopt;
}

std::uint32_t confirmations_of(node::RunningNode& node, const Coin& coin) {
    const std::uint32_t tip = node.participant().chain().height().value;
    return coin.height.value > tip ? 0 : tip - coin.height.value + 1;
}

Result<Transaction, RpcError> transaction_from_hex(std::string_view digits) {
    const auto bytes = from_hex(digits);
    if (!bytes) {
        return fail(ErrorCode::deserialization_error,
                    fmt::format("got {} characters, expected hexadecimal digits, two for each byte",
                                digits.size()));
    }
    auto transaction = read_transaction(*bytes);
    if (!transaction) return fail(ErrorCode::deserialization_error, to_text(transaction.error()));
    return *std::move(transaction);
}

}  // namespace bezant::rpc
