// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>
#include <vector>

#include "node/rpc/method.hpp"
#include "node/wallet/node_wallet.hpp"

namespace bezant::rpc {

// What the methods that pay have in common. The functions find arguments by their names.

inline constexpr Parameter fee_rate_parameter{
    "fee_rate", ParameterType::rate,
    "fee for each byte, in units of 0.00000001 BZT; without it, what estimatesmartfee estimates "
    "for the next block",
    "null"};
inline constexpr Parameter max_fee_parameter{"max_fee", ParameterType::amount,
                                             "highest fee allowed, in BZT", "0.1"};
inline constexpr Parameter requested_parameter{
    "requested", ParameterType::amount,
    "what a [request for one payment](wallet.md#ask-for-money) asks for, in BZT: all earlier "
    "payments to the address count for it",
    "null"};
inline constexpr Parameter passphrase_parameter{
    "passphrase", ParameterType::secret,
    "the wallet's password, which unlocks a locked wallet for this payment only", "null"};
inline constexpr Parameter idempotency_parameter{
    "idempotency_key", ParameterType::text,
    "any text that identifies this payment for the caller: a second call with the same key returns "
    "the first result and pays nothing more",
    "null"};
inline constexpr Parameter verbose_parameter{"verbose", ParameterType::boolean,
                                             "whether to return an object", "false"};
inline constexpr Parameter comment_parameter{"comment", ParameterType::text,
                                             "a note to keep with the payment", "null"};

/// The first parameters of a method that pays one address: address, amount, fee_rate,
/// subtractfeefromamount, max_fee.
[[nodiscard]] std::vector<Parameter> payment_parameters();
/// What bitcoind lets a caller wish for: replaceable, conf_target, estimate_mode.
[[nodiscard]] std::vector<Parameter> wish_parameters();

/// The answer to a wrong password, which is also logged.
[[nodiscard]] Answer refuse_password(node::NodeWallet& wallet, const Error& error);

/// Adds the payees of an object with an amount for each address. Errors name `parameter`.
[[nodiscard]] Result<void, RpcError> add_payees(SendOrder& order, const Call& call,
                                                std::string_view parameter,
                                                const json::object& amounts);

/// The fee that fee_rate or conf_target, and max_fee ask for.
[[nodiscard]] Result<FeeOrder, RpcError> fee_order_of(const Call& call);
/// Completes an order, which has its payees, with all else that the arguments say.
[[nodiscard]] Result<SendOrder, RpcError> order_of(const Call& call, SendOrder order);

/// The order of a method whose parameters begin with `payment_parameters`.
[[nodiscard]] Result<SendOrder, RpcError> order_of(const Call& call);

using Paying = std::function<Answer(node::NodeWallet& wallet)>;
/// Calls `paying` with the node's wallet, which is unlocked meanwhile if there is a passphrase.
[[nodiscard]] boost::asio::awaitable<Answer> with_passphrase(const Call& call,
                                                             const Paying& paying);
/// Carries out an order, and answers as sendtoaddress does.
[[nodiscard]] boost::asio::awaitable<Answer> pay(const Call& call, const SendOrder& order);

/// The error for an order that the wallet or the mempool has refused. An order without outputs
/// stands for a payment of the wallet to itself.
[[nodiscard]] RpcError payment_error(const Call& call, const node::PaymentError& error,
                                     const SendOrder& order);

/// The errors of methods that choose coins, for their documentation.
[[nodiscard]] std::vector<ErrorCase> payment_errors();
/// Those, and the errors of methods that also send the payment.
[[nodiscard]] std::vector<ErrorCase> sending_errors();
inline constexpr ErrorCase wallet_is_locked{ErrorCode::wallet_unlock_needed,
                                            "the wallet is locked"};
inline constexpr ErrorCase wrong_password{ErrorCode::wallet_passphrase_incorrect,
                                          "the password is wrong"};

}  // namespace bezant::rpc
