// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <boost/json.hpp>
#include <iterator>

#include "node/rpc/json/ledger_json.hpp"
#include "node/rpc/methods/groups.hpp"
#include "node/rpc/methods/payment_order.hpp"
#include "node/rpc/methods/wallet_lookup.hpp"

namespace bezant::rpc {

namespace {

/// The position of the first of `wish_parameters`.
constexpr std::size_t first_wish = 10;

/// The id of the payment, or, if `verbose` is set, an object with amount and fee, too.
Answer shown(const Call& call, const Result<node::Receipt, RpcError>& paid) {
    if (!paid) return unexpected{paid.error()};
    const node::Receipt& receipt = *paid;
    const std::string id = shown_hash(receipt.payment);
    if (!call.arguments.flag(7)) return json::value(id);
    return json::object{
        {"txid", id}, {"amount", in_json(receipt.paid)}, {"fee", in_json(receipt.fee)}};
}

/// Pays with a wallet that is unlocked for this payment only. No other call can run in between, so
/// this neither uses nor changes what other callers have unlocked.
Answer pay_unlocked(const Call& call, node::NodeWallet& wallet, const node::SendOrder& order,
                    const SecretBytes<64>& seed) {
    if (wallet.live().is_unlocked()) return shown(call, pay(call, wallet, order));
    const auto unlocked = wallet.unlock(seed, call.node.now(), seconds(1));
    if (!unlocked) return fail(ErrorCode::wallet_passphrase_incorrect, unlocked.error().what);
    Answer answer = shown(call, pay(call, wallet, order));
    wallet.lock();
    return answer;
}

boost::asio::awaitable<Answer> send_to_address(const Call& call) {
    const auto wallet = wallet_of(call);
    if (!wallet) co_return unexpected{wallet.error()};
    auto order = order_of(call);
    if (!order) co_return unexpected{order.error()};
    if (auto refused = apply_wishes(call, first_wish, *order)) co_return unexpected{*refused};
    if (call.arguments.has(5)) order->idempotency_key = call.arguments.text(5);
    if (call.arguments.has(5) && order->idempotency_key.empty())
        co_return fail(ErrorCode::invalid_parameter,
                       "parameter 'idempotency_key': got an empty string");
    if (!call.arguments.has(6) || (*wallet)->live().is_unlocked())
        co_return shown(call, pay(call, **wallet, *order));
    const keys::WalletFile file = (*wallet)->live().file();
    const std::string password = call.arguments.text(6);
    const auto seed =
        co_await call.watch.run_in_background([&] { return node::unsealed_seed(file, password); });
    if (!seed) co_return json::value(nullptr);
    if (!*seed) co_return fail(ErrorCode::wallet_passphrase_incorrect, seed->error().what);
    co_return pay_unlocked(call, **wallet, *order, **seed);
}

Answer abandon_transaction(const Call& call) {
    const auto wallet = wallet_of(call);
    if (!wallet) return unexpected{wallet.error()};
    const auto given_up = (*wallet)->give_up(call.arguments.hash<TransactionId>(0));
    if (given_up) return json::value(nullptr);
    return fail(ErrorCode::invalid_address_or_key, std::string{to_text(given_up.error())});
}

std::vector<Parameter> sending_parameters() {
    using enum ParameterType;
    std::vector<Parameter> parameters = payment_parameters();
    parameters.push_back({"idempotency_key", text,
                          "any text that identifies this payment for the caller: a second call "
                          "with the same key returns the first result and pays nothing more",
                          "null"});
    parameters.push_back(
        {"passphrase", secret,
         "the wallet's password, which unlocks a locked wallet for this payment only", "null"});
    parameters.push_back({"verbose", boolean, "whether to return an object", "false"});
    parameters.push_back({"comment", text, "ignored; bitcoind has it", "null"});
    parameters.push_back({"comment_to", text, "ignored; bitcoind has it", "null"});
    std::ranges::move(wish_parameters(), std::back_inserter(parameters));
    return parameters;
}

std::vector<ErrorCase> sending_errors() {
    std::vector<ErrorCase> errors = payment_errors();
    errors.push_back({ErrorCode::wallet_unlock_needed, "the wallet is locked"});
    errors.push_back({ErrorCode::wallet_passphrase_incorrect, "the password is wrong"});
    errors.push_back(
        {ErrorCode::invalid_parameter, "the idempotency key was used for a different payment"});
    errors.push_back(no_replacing);
    return errors;
}

}  // namespace

std::vector<Method> wallet_paying_methods() {
    using enum ParameterType;
    constexpr std::string_view group = "Wallet";
    return {
        {"abandontransaction",
         group,
         "Abandons a payment of the wallet that is neither confirmed nor in this node's pool, and "
         "the payments that build on it: their coins can be spent again, and the node no longer "
         "submits them",
         {{"txid", hash, "id of the payment; it may still be confirmed if other nodes have it"}},
         "Null.",
         {no_wallet,
          {ErrorCode::invalid_address_or_key,
           "the wallet has no such payment, or the payment is confirmed or in this node's pool"}},
         "00000000000000000000000000000000000000000000000000000000000000ff",
         abandon_transaction},
        {"sendtoaddress",
         group,
         "Pays an address from the wallet, which must be unlocked. Change goes to a new key of the "
         "wallet",
         sending_parameters(),
         "The id of the payment, or, if `verbose` is true, an object: `txid`, `amount` (paid, in "
         "BZT), `fee` (BZT). The node submits the payment again until it is confirmed or "
         "abandoned. If the call returns an error, nothing is paid.",
         sending_errors(),
         "tbzt1example 1.5",
         send_to_address,
         {"address", "amount", "comment", "comment_to", "subtractfeefromamount", "replaceable",
          "conf_target", "estimate_mode"}},
    };
}

}  // namespace bezant::rpc
