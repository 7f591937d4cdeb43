// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <boost/json.hpp>
#include <iterator>

#include "node/rpc/methods/groups.hpp"
#include "node/rpc/methods/payment_order.hpp"
#include "node/rpc/methods/wallet_lookup.hpp"

namespace bezant::rpc {

namespace {

boost::asio::awaitable<Answer> send_to_address(const Call& call) {
    if (const auto wallet = wallet_of(call); !wallet) co_return unexpected{wallet.error()};
    const auto order = order_of(call);
    if (!order) co_return unexpected{order.error()};
    co_return co_await pay(call, *order);
}

boost::asio::awaitable<Answer> abandon_transaction(const Call& call) {
    const auto wallet = co_await awaited_wallet(call);
    if (!wallet) co_return unexpected{wallet.error()};
    if (has_unread_blocks((*wallet)->state())) co_return unexpected{not_up_to_date(**wallet)};
    const auto given_up = (*wallet)->abandon(call.arguments.hash<TransactionId>(0));
    if (!given_up) {
        co_return fail(given_up.error().kind == ErrorKind::environment
                           ? ErrorCode::wallet_error
                           : ErrorCode::invalid_address_or_key,
                       to_text(given_up.error()));
    }
    warn_unless_synced(call, **wallet, "the payment may have been confirmed");
    co_return json::value(nullptr);
}

std::vector<Parameter> sending_parameters() {
    using enum ParameterType;
    std::vector<Parameter> parameters = payment_parameters();
    parameters.insert(
        parameters.end(),
        {idempotency_parameter,
         passphrase_parameter,
         verbose_parameter,
         comment_parameter,
         {"comment_to", text, "a name of the payee, to keep with the payment", "null"}});
    std::ranges::move(wish_parameters(), std::back_inserter(parameters));
    parameters.push_back(without_effect("avoid_reuse", boolean, "false"));
    parameters.push_back(requested_parameter);
    return parameters;
}

}  // namespace

std::vector<Method> wallet_paying_methods() {
    using enum ParameterType;
    constexpr std::string_view group = "Wallet";
    return {
        {"abandontransaction",
         group,
         "Abandons a payment of the wallet that is neither confirmed nor in this node's mempool, "
         "and its descendants: their coins can be spent again, and the node no longer rebroadcasts "
         "them. A payment leaves the mempool after two weeks, or by this call if peers refuse it",
         {{"txid", hash, "id of the payment; it may still be confirmed if other nodes have it"}},
         "Null.",
         {no_wallet,
          {ErrorCode::wallet_error, "the node is catching up, or the database is locked"},
          {ErrorCode::invalid_address_or_key,
           "the wallet has no such payment, or the payment is confirmed or in this node's "
           "mempool"}},
         "00000000000000000000000000000000000000000000000000000000000000ff",
         abandon_transaction},
        {"sendtoaddress",
         group,
         "Pays an address from the wallet, which must be unlocked. Change goes to a new key of the "
         "wallet",
         sending_parameters(),
         "The id of the payment, or, if `verbose` is true, an object: `txid`, `amount` (paid, in "
         "BZT), `fee` (BZT), `repeated` (whether an earlier call with this idempotency key has "
         "made it), `stuck` (whether it is neither confirmed nor in the mempool). The node "
         "rebroadcasts the payment for two weeks, until it is confirmed or abandoned. If the call "
         "returns an error, nothing is paid.",
         sending_errors(),
         "ADDRESS 1.5",
         send_to_address,
         {"address", "amount", "comment", "comment_to", "subtractfeefromamount", "replaceable",
          "conf_target", "estimate_mode", "avoid_reuse", "fee_rate", "verbose"}},
    };
}

}  // namespace bezant::rpc
