// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string>

#include "node/rpc/method.hpp"
#include "node/wallet/node_wallet.hpp"

namespace bezant::rpc {

/// The node's wallet; an error if it has none.
[[nodiscard]] Result<node::NodeWallet*, RpcError> wallet_of(const Call& call);

/// The owner's address on the node's network.
[[nodiscard]] std::string shown_address(const Call& call, const PublicKeyHash& owner);

/// Sentences that say why the wallet may own more than it shows, and what to do. Empty if it shows
/// everything.
[[nodiscard]] json::array warnings_of(const node::LiveWallet& wallet);

/// bitcoind's wallets have labels, and had accounts; this one has neither. So a method that takes
/// one as this argument accepts only "*" and "", which mean all payments. Returns the refusal of
/// others.
[[nodiscard]] std::optional<RpcError> refuse_label(const Call& call, std::size_t argument);
/// The error of `refuse_label`, for documentation.
inline constexpr ErrorCase no_labels{ErrorCode::invalid_parameter,
                                     "a label is given other than \"*\" and \"\""};

/// The error of `wallet_of`, for documentation.
inline constexpr ErrorCase no_wallet{ErrorCode::wallet_not_found, "the node has no wallet"};

}  // namespace bezant::rpc
