// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>

#include "core/text/json.hpp"
#include "node/rpc/index_lookup.hpp"

namespace bezant::rpc {

// What the node's index knows of an address, as JSON. Only confirmed transactions count. All return
// an error if the index is missing or not complete.

/// The result of getaddressbalance.
[[nodiscard]] Result<json::object, RpcError> balance_in_json(node::RunningNode& node,
                                                             const PublicKeyHash& owner);
/// A page of getaddresshistory: up to `count` transactions, newest first, starting after the
/// transaction `after`.
[[nodiscard]] Result<json::object, RpcError> history_in_json(
    node::RunningNode& node, const PublicKeyHash& owner, std::uint32_t count,
    const std::optional<TransactionId>& after);
/// A page of getaddressutxos: up to `count` coins, newest first, starting after the coin `after`.
[[nodiscard]] Result<json::object, RpcError> coins_in_json(node::RunningNode& node,
                                                           const PublicKeyHash& owner,
                                                           std::uint32_t count,
                                                           const std::optional<OutPoint>& after);

}  // namespace bezant::rpc
