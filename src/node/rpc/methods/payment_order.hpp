// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <vector>

#include "node/rpc/method.hpp"
#include "node/wallet/node_wallet.hpp"

namespace bezant::rpc {

// What all methods that pay an address have in common. Their parameters begin with the same five.

/// The five parameters: address, amount, fee_rate, subtractfeefromamount, max_fee.
[[nodiscard]] std::vector<Parameter> payment_parameters();
/// The order that these five arguments describe; an error if the address is invalid.
[[nodiscard]] Result<node::SendOrder, RpcError> order_of(const Call& call);

// What bitcoind lets a caller wish for beside that.

/// The parameters: replaceable, conf_target, estimate_mode.
[[nodiscard]] std::vector<Parameter> wish_parameters();
/// Applies these three arguments, of which `first` is the position of the first. Returns the error
/// if one of them asks for what does not exist.
[[nodiscard]] std::optional<RpcError> apply_wishes(const Call& call, std::size_t first,
                                                   node::SendOrder& order);
/// The error of `apply_wishes`, for documentation.
inline constexpr ErrorCase no_replacing{
    ErrorCode::invalid_parameter, "`replaceable` is true: no payment can be replaced by another"};

/// Makes the payment, unless a call with the same idempotency key made it before. The wallet must
/// be unlocked.
[[nodiscard]] Result<node::Receipt, RpcError> pay(const Call& call, node::NodeWallet& wallet,
                                                  const node::SendOrder& order);

/// The error for an order that the wallet refuses. If it asks for too much, the message says how
/// much can be paid now.
[[nodiscard]] RpcError send_error(node::NodeWallet& wallet, const node::SendOrder& order,
                                  node::SendError error);
/// The errors that these methods share, for their documentation.
[[nodiscard]] std::vector<ErrorCase> payment_errors();

}  // namespace bezant::rpc
