// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>

#include "core/mempool/refusal.hpp"
#include "node/rpc/rpc_error.hpp"
#include "node/running_node.hpp"

namespace bezant::rpc {

/// A refusal as bitcoind numbers it, with what was got and expected.
[[nodiscard]] RpcError error_for(const Archive& archive, const Refusal& refusal);

/// Hands a payment in, and says why it was refused, if it was. One that is held already is not
/// refused. One that is refused is not taken later, unless it is handed in again.
[[nodiscard]] std::optional<RpcError> submit(node::RunningNode& node, Transaction payment);

}  // namespace bezant::rpc
