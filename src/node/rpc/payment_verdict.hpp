// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>

#include <functional>
#include "core/mempool/refusal.hpp"
#include "node/rpc/rpc_error.hpp"
#include "node/running_node.hpp"

namespace bezant::rpc {

/// Returns an error if a payment must not be submitted with this fee.
using FeeCheck = std::function<std::optional<RpcError>(Amount fee)>;

/// A refusal as bitcoind numbers it, with what was got and expected.
[[nodiscard]] RpcError error_for(const Archive& archive, const Refusal& refusal);

/// Hands a payment in, and says why it was refused, if it was. One that is held already is not
/// refused. One that is refused is not taken later, unless it is handed in again.
[[nodiscard]] std::optional<RpcError> submit(node::RunningNode& node, Transaction payment,
                                             const FeeCheck& check_fee = {});

}  // namespace bezant::rpc
