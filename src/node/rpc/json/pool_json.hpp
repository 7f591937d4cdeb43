// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/text/json.hpp"
#include "node/rpc/chain_lookup.hpp"
#include "node/running_node.hpp"

namespace bezant::rpc {

// The pool as JSON.

/// Size and limits of the pool: the result of getmempoolinfo.
[[nodiscard]] json::object pool_in_json(node::RunningNode& node);
/// The ids of all payments in the pool, oldest first.
[[nodiscard]] json::array payment_ids_in_json(node::RunningNode& node);
/// A payment in the pool: the result of getmempoolentry.
[[nodiscard]] json::object payment_in_json(node::RunningNode& node, TransactionIndex payment);
/// All payments in the pool, by id.
[[nodiscard]] json::object payments_in_json(node::RunningNode& node);

}  // namespace bezant::rpc
