// SPDX-License-Identifier: Apache-2.0
// Payments of the wallet to itself: one that speeds up another, and one that merges coins.
#include "node/rpc/json/wallet_json.hpp"
#include "node/rpc/methods/groups.hpp"
#include "node/rpc/methods/payment_order.hpp"
#include "node/rpc/methods/wallet_lookup.hpp"

namespace bezant::rpc {

namespace {

using PayingItself = node::NodeWallet::Paid (*)(const Arguments&, node::NodeWallet&,
                                                const FeeOrder&);

boost::asio::awaitable<Answer> pay_itself(const Call& call, PayingItself make) {
    const Paying paying = [&](node::NodeWallet& wallet) -> Answer {
        const auto fee = fee_order_of(call);
        if (!fee) return unexpected{fee.error()};
        const auto receipt = make(call.arguments, wallet, *fee);
        if (!receipt)
            return unexpected{payment_error(call, receipt.error(), {.outputs = {}, .fee = *fee})};
        for (const std::string& warning : wallet.warnings()) call.afterwards.warn(warning);
        const Transaction& made = wallet.scanner().graph().find(receipt->payment)->transaction;
        return message_json(payment_to_itself(*receipt, *fee, made));
    };
    co_return co_await with_passphrase(call, paying);
}

boost::asio::awaitable<Answer> bump_payment(const Call& call) {
    return pay_itself(
        call, [](const Arguments& arguments, node::NodeWallet& wallet, const FeeOrder& fee) {
            return wallet.bump(arguments.hash<TransactionId>(0), fee);
        });
}

boost::asio::awaitable<Answer> merge_coins(const Call& call) {
    return pay_itself(
        call, [](const Arguments& arguments, node::NodeWallet& wallet, const FeeOrder& fee) {
            return wallet.merge(arguments.has(0) ? arguments.amount(0) : Amount{UINT64_MAX}, fee);
        });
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
         bump_payment},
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
         merge_coins},
    };
}

}  // namespace bezant::rpc
