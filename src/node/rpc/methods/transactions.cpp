// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <boost/json.hpp>

#include "core/base/wide.hpp"
#include "core/ledger/address.hpp"
#include "core/ledger/codec.hpp"
#include "node/rpc/chain_lookup.hpp"
#include "node/rpc/index_lookup.hpp"
#include "node/rpc/json/ledger_json.hpp"
#include "node/rpc/methods/groups.hpp"
#include "node/rpc/payment_verdict.hpp"

namespace bezant::rpc {

namespace {

/// The transaction's bytes in hexadecimal digits if `verbosity` is 0. Otherwise the object that
/// `in_json` makes, with these digits as `hex`.
template <class InJson>
Answer shown(const Call& call, TransactionIndex index, InJson in_json) {
    const std::string hex =
        transaction_in_hex(call.node.archive().transactions()[index].transaction);
    if (call.arguments.number(1) == 0) return json::value(hex);
    json::object object = in_json();
    object["hex"] = hex;
    return object;
}

Answer transaction_of_block(const Call& call, const TransactionId& id, BlockIndex block) {
    const auto found = find_in_block(call.node, block, id);
    if (!found) return unexpected{found.error()};
    return shown(call, *found, [&] { return confirmed_in_json(call.node, block, *found); });
}

/// Looks for the transaction in the pool, and then in the index, if the node keeps one.
Answer transaction_anywhere(const Call& call, const TransactionId& id) {
    const Archive& archive = call.node.archive();
    if (const auto waiting = find_waiting(call.node, id)) {
        return shown(call, *waiting, [&] {
            return transaction_in_json(archive.transactions()[*waiting].transaction,
                                       archive.parameters());
        });
    }
    const auto block = find_confirmed(call.node, id);
    if (block) return transaction_of_block(call, id, *block);
    if (call.node.index() != nullptr) return unexpected{block.error()};
    return fail(ErrorCode::invalid_address_or_key,
                "the mempool has no payment with this id, and " + block.error().message +
                    ", or give the hash of its block as 'blockhash'");
}

Answer get_raw_transaction(const Call& call) {
    const auto id = call.arguments.hash<TransactionId>(0);
    if (!call.arguments.has(2)) return transaction_anywhere(call, id);
    const auto block = find_body(call.node, call.arguments.hash<BlockHash>(2));
    if (!block) return unexpected{block.error()};
    return transaction_of_block(call, id, *block);
}

Answer decode_raw_transaction(const Call& call) {
    const auto transaction = transaction_from_hex(call.arguments.text(0));
    if (!transaction) return unexpected{transaction.error()};
    return transaction_in_json(*transaction, call.node.archive().parameters());
}

/// Released programs took any fee, so without `maxfeerate` there is only a warning.
std::optional<RpcError> check_fee(const Call& call, Amount fee, std::size_t bytes) {
    constexpr Amount absurd{units_per_bezant / 10};  // bitcoind's default
    const Amount most = call.arguments.has(1) ? call.arguments.amount(1) : absurd;
    if (most == Amount{} || Wide{fee.value} * 1'000 <= Wide{most.value} * bytes)
        return std::nullopt;
    const std::string text =
        fmt::format("the fee is {} BZT for {} bytes, which is more than {} BZT a kilobyte",
                    to_text(fee), bytes, to_text(most));
    if (call.arguments.has(1))
        return RpcError{ErrorCode::verify_error,
                        text + "; add an output for change, or raise maxfeerate"};
    call.afterwards.warn(text + "; with maxfeerate such a payment is refused");
    return std::nullopt;
}

Answer send_raw_transaction(const Call& call) {
    auto transaction = transaction_from_hex(call.arguments.text(0));
    if (!transaction) return unexpected{transaction.error()};
    const TransactionId id = transaction_id(*transaction);
    const std::size_t bytes = encoded_size(*transaction);
    if (const auto refused = submit(call.node, *std::move(transaction),
                                    [&](Amount fee) { return check_fee(call, fee, bytes); }))
        return unexpected{*refused};
    return json::value(shown_hash(id));
}

json::object check_acceptance(const Call& call, Transaction transaction) {
    const Archive& archive = call.node.archive();
    const TransactionIndex payment = call.node.add_transaction(std::move(transaction));
    const TransactionFact& fact = archive.transactions()[payment];
    json::object object{{"txid", shown_hash(fact.id)}, {"hash", shown_hash(fact.full_id)}};
    const auto fee =
        call.node.participant().mempool().consider(payment, call.node.participant().chain().tip());
    object["allowed"] = fee.has_value();
    if (fee) {
        object["size"] = fact.bytes;
        object["fees"] = json::object{{"base", in_json(*fee)}};
    } else {
        object["reject-reason"] = std::string{to_text(fee.error())};
        object["reject-details"] = error_for(archive, fee.error()).message;
    }
    return object;
}

/// bitcoind's MAX_PACKAGE_COUNT.
constexpr std::size_t checked_max = 25;

Answer test_mempool_accept(const Call& call) {
    const auto list = call.arguments.texts(0);
    if (list.empty() || list.size() > checked_max) {
        return fail(ErrorCode::invalid_parameter,
                    fmt::format("parameter 'rawtxs': got {} transactions, expected 1 to {}",
                                list.size(), checked_max));
    }
    json::array verdicts;
    for (const std::string& digits : list) {
        auto transaction = transaction_from_hex(digits);
        if (!transaction) return unexpected{transaction.error()};
        verdicts.emplace_back(check_acceptance(call, *std::move(transaction)));
    }
    return verdicts;
}

Answer validate_address(const Call& call) {
    const std::string address = call.arguments.text(0);
    const auto read = address_on(call.node.archive().parameters(), address);
    if (!read) return json::object{{"isvalid", false}, {"error", read.error().text}};
    return json::object{
        {"isvalid", true}, {"address", address}, {"owner", to_hex(read->owner.view())}};
}

const ErrorCase not_decoded{
    ErrorCode::deserialization_error,
    "the bytes are not a transaction; the message says where reading failed"};

constexpr std::string_view decoded =
    "An object: `txid` (hash without the signatures), `hash` (of all bytes), `version`, `size` "
    "(bytes), `lockheight`, `vin` and `vout`. Each input has `txid` and `vout` of the coin that it "
    "spends, or `coinbase` (the extranonce), and `publickey` and `signature`. Each output has "
    "`value` (BZT), `n` and `address`. A [reference](spec/rules.md#networks-with-a-currency) has "
    "`topic` and `id` in place of the address.";

constexpr std::string_view containing_block =
    "hash of the block that contains the transaction; needed for a confirmed transaction if the "
    "node keeps no index (`bezant node --index`)";

constexpr std::string_view acceptance =
    "A list of objects: `txid`, `hash`, `allowed`; if true also `size` (bytes) and `fees.base` "
    "(BZT), otherwise `reject-reason` and `reject-details`.";

constexpr std::string_view submitted =
    "The id, even if the payment was in the mempool already. Unless the payment is from the node's "
    "own wallet, a crash in the next 15 minutes loses it: then submit it again.";

constexpr Parameter max_fee_rate_parameter{
    "maxfeerate", ParameterType::amount_or_zero,
    "highest fee for a kilobyte, in BZT; 0: any. Without it, more than 0.1 gets a warning", "null"};

constexpr ErrorCase unknown_coin_or_high_fee{
    ErrorCode::verify_error,
    "the payment spends a coin that the node does not know, or its fee is above "
    "`maxfeerate`"};
constexpr std::string_view found_transaction =
    "An object with the members of decoderawtransaction, and `hex`. A transaction in a block "
    "also has `in_active_chain`, `blockhash`, `confirmations` and `blocktime`.";

}  // namespace

std::vector<Method> transaction_methods() {
    using enum ParameterType;
    constexpr std::string_view group = "Transactions";
    return {
        {"getrawtransaction",
         group,
         "Returns a transaction from the mempool or from a block",
         {{"txid", hash, "id of the transaction"},
          {"verbosity", verbosity,
           "0: the bytes of the transaction in hexadecimal digits; 1: an object", "0"},
          {"blockhash", hash, containing_block, "null"}},
         found_transaction,
         {{ErrorCode::invalid_address_or_key,
           "the transaction was not found there, or the node knows no such block"},
          {ErrorCode::miscellaneous,
           "the node has only the header of the block, or the index is not complete yet"}},
         "00000000000000000000000000000000000000000000000000000000000000ff 1",
         get_raw_transaction},
        {"decoderawtransaction",
         group,
         "Decodes a transaction",
         {{"hexstring", text, "the bytes of the transaction in hexadecimal digits"}},
         decoded,
         {not_decoded},
         "01000000000000000000",
         decode_raw_transaction},
        {"sendrawtransaction",
         group,
         "Validates a signed payment and broadcasts it to the network",
         {{"hexstring", text, "the bytes of the transaction in hexadecimal digits"},
          max_fee_rate_parameter},
         submitted,
         {not_decoded,
          unknown_coin_or_high_fee,
          {ErrorCode::verify_rejected,
           "the payment breaks a rule, pays too low a fee, or spends a coin that another payment "
           "spends"},
          {ErrorCode::already_in_chain, "the payment is in a block already"}},
         "01000000000000000000",
         send_raw_transaction},
        {"testmempoolaccept",
         group,
         "Checks whether sendrawtransaction would accept payments, without submitting them",
         {{"rawtxs", texts,
           "1 to 25 transactions in hexadecimal digits; each is checked on its own"}},
         acceptance,
         {not_decoded, {ErrorCode::invalid_parameter, "the list is empty or too long"}},
         "'[\"01000000000000000000\"]'",
         test_mempool_accept},
        {"validateaddress",
         group,
         "Checks whether a string is an address of this network",
         {{"address", text, "the text to check"}},
         "An object: `isvalid`; if true also `address` and `owner` (hash of the public key, in "
         "hexadecimal digits), otherwise `error`.",
         {},
         "ADDRESS",
         validate_address},
    };
}

}  // namespace bezant::rpc
