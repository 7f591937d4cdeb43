// SPDX-License-Identifier: Apache-2.0
#include "cli/node/miner_key_warning.hpp"

#include <spdlog/logger.h>

namespace bezant::cli {

MinerKeyWarning::MinerKeyWarning(node::RunningNode& node, const node::Log& log)
    : node_(node), participant_(node.participant()), log_(log) {
    node_.add_listener(*this);
}

void MinerKeyWarning::warn_of_missing_payout() const {
    log_.of(node::LogCategory::mining)
        .warn(
            "rewards go to this node's miner.key, which no wallet has: start the node with "
            "--wallet FILE or --payout ADDRESS, or keep that file and move them with 'bezant rpc "
            "collectrewards ADDRESS'");
}

void MinerKeyWarning::noticed(const Notice& notice, Time /*now*/) {
    if (std::holds_alternative<TipMoved>(notice)) warn_of_coins();
}

void MinerKeyWarning::warn_of_coins() {
    if (has_warned_ || participant_.wallet().confirmed(participant_.chain()) == Amount{}) return;
    has_warned_ = true;
    log_.of(node::LogCategory::mining)
        .warn(
            "coins belong to this node's {}, and are lost if that file is: move them to a "
            "wallet with 'bezant rpc collectrewards ADDRESS'",
            participant_.signed_chain() != nullptr ? "signing key" : "miner.key");
}

}  // namespace bezant::cli
