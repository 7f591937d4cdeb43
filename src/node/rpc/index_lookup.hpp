// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string_view>

#include "core/ledger/address.hpp"
#include "node/rpc/rpc_error.hpp"
#include "node/running_node.hpp"
#include "node/store/index/ledger_index.hpp"

namespace bezant::rpc {

// Lookups in the node's index, for methods and REST. Their errors have the codes of bitcoind.

/// A reader of the index; an error if the node keeps none, or if it does not contain all blocks
/// yet.
[[nodiscard]] Result<store::IndexReader, RpcError> index_of(node::RunningNode& node);

/// The block of the best chain that contains the transaction with this id.
[[nodiscard]] Result<BlockIndex, RpcError> find_confirmed(node::RunningNode& node,
                                                          const TransactionId& id);

/// The owner of an address of the node's network; an error if the text is not one.
[[nodiscard]] Result<PublicKeyHash, RpcError> owner_named(node::RunningNode& node,
                                                          std::string_view text);

/// The same with its topic, which a payment needs.
[[nodiscard]] Result<Address, RpcError> address_named(node::RunningNode& node,
                                                      std::string_view text);

/// Reads a coin in the form TXID:N, or with another separator.
[[nodiscard]] Result<OutPoint, RpcError> outpoint_from_text(std::string_view text,
                                                            char separator = ':');

}  // namespace bezant::rpc
