// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <span>

#include "node/running_node.hpp"

namespace bezant::rpc {

using SpentCoins = std::span<const SpentCoin>;

/// Divides the coins that a block spent among its payments: calls `function(position, transaction,
/// coins)` for each, with its position in the block. The block must have been loaded.
/// Does nothing for a block that is not on the best chain.
template <class Function>
void for_each_payment(node::RunningNode& node, BlockIndex block, const Function& function) {
    const auto spent = node.spent_by(block);
    if (!spent || block == genesis_index) return;
    SpentCoins rest{*spent};
    const auto body = node.archive().body(block);
    for (std::size_t position = 1; position < body.size(); ++position) {
        const std::size_t count =
            node.archive().transactions()[body[position]].transaction.inputs.size();
        function(position, body[position], rest.first(count));
        rest = rest.subspan(count);
    }
}

}  // namespace bezant::rpc
