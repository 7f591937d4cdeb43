// SPDX-License-Identifier: Apache-2.0
// Payments whose coins and outputs the caller chooses.
#include <fmt/format.h>

#include "core/base/hex.hpp"
#include "node/rpc/chain_lookup.hpp"
#include "node/rpc/index_lookup.hpp"
#include "node/rpc/json/ledger_json.hpp"
#include "node/rpc/methods/groups.hpp"
#include "node/rpc/methods/payment_order.hpp"
#include "node/rpc/methods/wallet_lookup.hpp"
#include "wallet/keys/signing.hpp"

namespace bezant::rpc {

namespace {

Result<Input, RpcError> input_in(const json::object& given) {
    const auto wrong = [](std::string_view what) {
        return fail(ErrorCode::invalid_parameter, fmt::format("parameter 'inputs': {}", what));
    };
    const json::value* id = given.if_contains("txid");
    const json::value* index = given.if_contains("vout");
    const json::value* key = given.if_contains("publickey");
    if (id == nullptr || !has_type(*id, ParameterType::hash))
        return wrong("each needs `txid`, a string of 64 hexadecimal digits");
    if (index == nullptr || !has_type(*index, ParameterType::number))
        return wrong("each needs `vout`, an integer from 0");
    if (key != nullptr && !has_type(*key, ParameterType::hash))
        return wrong("`publickey` must be a string of 64 hexadecimal digits");
    if (given.contains("sequence")) return wrong("inputs of Bezant have no `sequence`");
    Input input;
    input.previous = {fixed_from_hex_reversed<TransactionId>(id->get_string()).value(),
                      static_cast<std::uint32_t>(index->get_int64())};
    if (key != nullptr) input.public_key = fixed_from_hex<PublicKey>(key->get_string()).value();
    return input;
}

Answer create_raw_transaction(const Call& call) {
    constexpr std::uint32_t first_time = 500'000'000;  // in Bitcoin
    if (call.arguments.number(2) >= first_time)
        return fail(ErrorCode::invalid_parameter,
                    "parameter 'locktime': got a time, expected a height");
    Transaction payment;
    payment.lock_height = Height{call.arguments.number(2)};
    for (const json::object* given : call.arguments.objects(0)) {
        const auto input = input_in(*given);
        if (!input) return unexpected{input.error()};
        payment.inputs.push_back(*input);
    }
    SendOrder order;
    for (const json::object* given : call.arguments.objects(1)) {
        if (given->contains("data"))
            return fail(ErrorCode::invalid_parameter, "outputs of Bezant carry no `data`");
        if (auto added = add_payees(order, call, "outputs", *given); !added)
            return unexpected{added.error()};
    }
    // A topic needs an id. It follows from the coins, which no second payment can spend.
    order.idempotency_key = to_hex(encoded(payment));
    for (std::size_t i = 0; i < order.outputs.size(); ++i) {
        payment.outputs.push_back(order.outputs[i]);
        if (order.payee_at(i).has_topic())
            payment.outputs.push_back(output_of(references_of(order, i).front()));
    }
    return json::value(transaction_in_hex(payment));
}

/// Adds the coins that a payment spends, and the wallet's keys for those that are its own.
Result<keys::UnsignedPayment, RpcError> with_coins(const Call& call, Transaction transaction,
                                                   const keys::Keyring& keyring) {
    keys::UnsignedPayment payment{.genesis = call.node.archive().parameters().genesis_hash,
                                  .transaction = std::move(transaction),
                                  .spent = {}};
    for (Input& input : payment.transaction.inputs) {
        auto coin = find_unspent(call.node, input.previous, true);
        if (!coin) coin = find_unspent(call.node, input.previous, false);
        if (!coin) {
            return fail(ErrorCode::verify_error,
                        fmt::format("the coin {}:{} is unknown or spent",
                                    shown_hash(input.previous.transaction), input.previous.index));
        }
        payment.spent.push_back(coin->output);
        if (const auto path = keyring.path_of(coin->output.owner))
            input.public_key = keyring.public_key(*path);
    }
    return payment;
}

Answer sign_raw_transaction(const Call& call) {
    const auto wallet = wallet_of(call);
    if (!wallet) return unexpected{wallet.error()};
    auto transaction = transaction_from_hex(call.arguments.text(0));
    if (!transaction) return unexpected{transaction.error()};
    const auto payment = with_coins(call, *std::move(transaction), (*wallet)->keyring());
    if (!payment) return unexpected{payment.error()};
    const auto done = keys::sign(*payment, (*wallet)->keyring(), payment->genesis);
    if (done) {
        return json::object{{"hex", transaction_in_hex(done->transaction)},
                            {"complete", done->is_complete()}};
    }
    const bool is_locked = done.error() == keys::SigningError::locked;
    return fail(is_locked ? ErrorCode::wallet_unlock_needed : ErrorCode::wallet_error,
                std::string{to_text(done.error())});
}

}  // namespace

std::vector<Method> raw_payment_methods() {
    using enum ParameterType;
    constexpr std::string_view group = "Transactions";
    return {
        {"createrawtransaction",
         group,
         "Makes an unsigned payment of these coins and outputs. What is left over is the fee",
         {{"inputs", objects,
           "for each coin `txid` and `vout`. A signature covers the keys of all inputs, so a coin "
           "of another wallet than the first to sign also needs its `publickey`"},
          {"outputs", objects, "amounts in BZT by address: [{\"ADDRESS\": AMOUNT}, …]"},
          {"locktime", number, "the least height of a block that may have the payment", "0"}},
         "The bytes of the transaction in hexadecimal digits. The coins are not looked up.",
         {{ErrorCode::invalid_parameter, "a member is missing or wrong, or `locktime` is a time"},
          {ErrorCode::invalid_address_or_key, "an address is not of this network"}},
         "[] []",
         create_raw_transaction},
        {"signrawtransactionwithwallet",
         group,
         "Signs the inputs of a payment whose coins belong to the node's wallet",
         {{"hexstring", text, "the bytes of the transaction in hexadecimal digits"}},
         "An object: `hex`, for sendrawtransaction, and `complete`: whether all inputs are signed. "
         "The keys that it adds change the payment's id.",
         {no_wallet,
          wallet_is_locked,
          {ErrorCode::deserialization_error, "the bytes are not a transaction"},
          {ErrorCode::verify_error, "a coin is unknown, or spent in a block"},
          {ErrorCode::wallet_error,
           "no coin is the wallet's, another lacks its key, or the outputs exceed the coins"}},
         "01000000000000000000",
         sign_raw_transaction},
    };
}

}  // namespace bezant::rpc
