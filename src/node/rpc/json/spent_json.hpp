// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/text/json.hpp"
#include "node/running_node.hpp"

namespace bezant::rpc {

// Payments as JSON, together with the coins that they spend: each has `fee`, and each input has
// `prevout` with the coin's `value` and `address`. Only the best chain's blocks have them.

/// A payment of the pool.
[[nodiscard]] json::object waiting_payment_in_json(node::RunningNode& node,
                                                   TransactionIndex payment);
/// A transaction of a block, which must contain it, with the members of `confirmed_in_json`.
[[nodiscard]] json::object confirmed_payment_in_json(node::RunningNode& node, BlockIndex block,
                                                     TransactionIndex transaction);
/// A block with all its transactions. The participant must have its body.
[[nodiscard]] json::object block_with_coins_in_json(node::RunningNode& node, BlockIndex block);

}  // namespace bezant::rpc
