// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string_view>

#include "node/rpc/rpc_error.hpp"
#include "node/running_node.hpp"

namespace bezant::rpc {

// Lookups for methods and REST. Their errors have the codes of bitcoind.

/// The block with this hash, if the participant knows its header.
[[nodiscard]] Result<BlockIndex, RpcError> find_block(node::RunningNode& node,
                                                      const BlockHash& hash);
/// The block with this hash, if the participant has its header and its body.
[[nodiscard]] Result<BlockIndex, RpcError> find_body(node::RunningNode& node,
                                                     const BlockHash& hash);
/// The block of the best chain at this height.
[[nodiscard]] Result<BlockIndex, RpcError> block_at_height(node::RunningNode& node,
                                                           std::uint32_t height);
/// The payment with this id in the pool.
[[nodiscard]] Result<TransactionIndex, RpcError> find_waiting(node::RunningNode& node,
                                                              const TransactionId& id);
/// The transaction with this id in a block whose body the participant has.
[[nodiscard]] Result<TransactionIndex, RpcError> find_in_block(node::RunningNode& node,
                                                               BlockIndex block,
                                                               const TransactionId& id);
/// The coin, if it is unspent after the best chain or, with `include_pool`, after all payments in
/// the pool, too.
[[nodiscard]] std::optional<Coin> find_unspent(node::RunningNode& node, const OutPoint& outpoint,
                                               bool include_pool);
/// The number of confirmations of a coin; 0 if its transaction is in no block.
[[nodiscard]] std::uint32_t confirmations_of(node::RunningNode& node, const Coin& coin);
/// Decodes a transaction from its bytes in hexadecimal digits.
[[nodiscard]] Result<Transaction, RpcError> transaction_from_hex(std::string_view digits);

}  // namespace bezant::rpc
