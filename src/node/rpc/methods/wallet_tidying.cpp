// SPDX-License-Identifier: Apache-2.0
// Payments of the wallet to itself: one that speeds up another, and one that merges coins.
#include "node/rpc/json/wallet_json.hpp"
#include "node/rpc/methods/groups.hpp"
#include "node/rpc/methods/payment_order.hpp"
#include "node/rpc/methods/wallet_lookup.hpp"

namespace bezant::rpc {

namespace {

/// Answers bumppayment, which has a `txid`, and mergecoins, which has none.
boost::asio::awaitable<Answer> pay_itself(const Call& call) {
    const Arguments& arguments = call.arguments;
    const Paying paying = [&](node::NodeWallet& wallet) -> Answer {
        const auto fee = fee_order_of(call);
        if (!fee) return unexpected{fee.error()};
        const auto largest = arguments.find("max_amount");
        const auto receipt =
            arguments.find("txid")
                ? wallet.bump(arguments.hash<TransactionId>(0), *fee)
                : wallet.merge(largest ? arguments.amount(*largest) : Amount{UINT64_MAX}, *fee);
        if (!receipt)
            return unexpected{payment_error(call, receipt.error(), {.outputs = {}, .fee = *fee})};
        for (const std::string& warning : wallet.warnings()) call.afterwards.warn(warning);
        const Transaction& made = wallet.scanner().graph().find(receipt->payment)->transaction;
        return message_json(payment_to_itself(*receipt, *fee, made));
    };
    co_return co_await with_passphrase(call, paying);
}

}  // namespace

std::vector<Method> wallet_tidying_methods() {
    using enum ParameterType;
    return {
        {"bumppayment",
         "Wallet",
         "Speeds up a pending payment, the wallet's own or an incoming one, by a child that pays "
         "for it (CPFP): together they reach the fee rate",
         {{"txid", hash, "id of the payment"},
          fee_rate_parameter,
          max_fee_parameter,
          passphrase_parameter},
         "An object that describes the child: `txid`, `coins` (how many it spends), `amount` (of "
         "its one output, to a new key of the wallet), `fee` (both in BZT), `fee_rate`.",
         {no_wallet,
          wallet_is_locked,
          wrong_password,
          {ErrorCode::invalid_address_or_key, "the payment is not in the node's mempool"},
          {ErrorCode::wallet_insufficient_funds, "the wallet cannot pay the fee"},
          {ErrorCode::verify_rejected, "the chain of unconfirmed payments would be too long"},
          {ErrorCode::wallet_error,
           "the payment has no output of the wallet, it pays this rate already, or the fee is "
           "above `max_fee`"}},
         "00000000000000000000000000000000000000000000000000000000000000ff 20",
         pay_itself},
        {"mergecoins",
         "Wallet",
         "Turns the wallet's smallest confirmed coins into one, as many as fit into a payment; "
         "call again for more. Strangers then see that they have one owner",
         {{"max_amount", amount, "largest coin to merge, in BZT; without it, any", "null"},
          fee_rate_parameter,
          max_fee_parameter,
          passphrase_parameter},
         "As bumppayment returns it.",
         {no_wallet,
          wallet_is_locked,
          wrong_password,
          {ErrorCode::wallet_error,
           "fewer than two such coins are worth their fee, or the fee is above `max_fee`"}},
         "0.01",
         pay_itself},
    };
}

}  // namespace bezant::rpc
