// SPDX-License-Identifier: Apache-2.0
#include <boost/json.hpp>

#include "node/rpc/json/address_json.hpp"
#include "node/rpc/methods/groups.hpp"

namespace bezant::rpc {

namespace {

/// What getindexinfo calls the index: `txindex` as in bitcoind, and `addressindex` by analogy. It
/// is one index that has both.
constexpr std::array<std::string_view, 2> index_names{"txindex", "addressindex"};

Answer get_index_info(const Call& call) {
    json::object object;
    const store::LedgerIndex* const index = call.node.index();
    if (index == nullptr) return object;
    const auto height = index->height();
    for (const std::string_view name : index_names) {
        if (call.arguments.has(0) && call.arguments.text(0) != name) continue;
        object[name] = json::object{{"synced", index->is_complete()},
                                    {"best_block_height", height ? height->value : 0}};
    }
    return object;
}

/// Converts a lookup's result to an answer.
Answer answer_of(Result<json::object, RpcError> found) {
    if (!found) return unexpected{std::move(found).error()};
    return *std::move(found);
}

Answer get_address_balance(const Call& call) {
    const auto owner = owner_named(call.node, call.arguments.text(0));
    if (!owner) return unexpected{owner.error()};
    return answer_of(balance_in_json(call.node, *owner));
}

Answer get_address_history(const Call& call) {
    const auto owner = owner_named(call.node, call.arguments.text(0));
    if (!owner) return unexpected{owner.error()};
    std::optional<TransactionId> after;
    if (call.arguments.has(2)) after = call.arguments.hash<TransactionId>(2);
    return answer_of(history_in_json(call.node, *owner, call.arguments.number(1), after));
}

Answer get_address_utxos(const Call& call) {
    const auto owner = owner_named(call.node, call.arguments.text(0));
    if (!owner) return unexpected{owner.error()};
    std::optional<OutPoint> after;
    if (call.arguments.has(2)) {
        const auto outpoint = outpoint_from_text(call.arguments.text(2));
        if (!outpoint) return unexpected{outpoint.error()};
        after = *outpoint;
    }
    return answer_of(coins_in_json(call.node, *owner, call.arguments.number(1), after));
}

const ErrorCase no_index{ErrorCode::miscellaneous,
                         "the node keeps no index, or the index is not complete yet"};
const ErrorCase not_an_address{ErrorCode::invalid_address_or_key,
                               "`address` is not an address of this network"};
const Parameter address_parameter{"address", ParameterType::text, "the address"};
const Parameter count_parameter{"count", ParameterType::number,
                                "maximum number of entries, from 1 to 1000", "100"};
const ErrorCase after_left_chain{
    ErrorCode::invalid_address_or_key,
    "`address` is not an address of this network, or `after` is no longer on the best chain"};
const ErrorCase count_out_of_range{ErrorCode::invalid_parameter, "`count` is not from 1 to 1000"};

}  // namespace

std::vector<Method> index_methods() {
    using enum ParameterType;
    constexpr std::string_view group = "Index";
    return {
        {"getindexinfo",
         group,
         "Returns the progress of the node's index (`bezant node --index`)",
         {{"index_name", text, "return only the index of this name", "null"}},
         "An object, which is empty if the node keeps no index: `txindex` (of transactions) and "
         "`addressindex`, which are built together. Each has `synced` (whether it contains all "
         "blocks) and `best_block_height` (height of the last block in it).",
         {},
         "",
         get_index_info},
        {"getaddressbalance",
         group,
         "Returns the confirmed balance of an address",
         {address_parameter},
         "An object: `address`, `balance` (BZT), `txcount` (number of transactions that paid the "
         "address or spent its coins).",
         {not_an_address, no_index},
         "ADDRESS",
         get_address_balance},
        {"getaddresshistory",
         group,
         "Lists the confirmed transactions that paid an address or spent its coins, newest first",
         {address_parameter,
          count_parameter,
          {"after", hash, "start after this transaction: `next` of the previous answer", "null"}},
         "An object: `address`, `transactions`, and `next` if there are more. Each transaction has "
         "`txid`, `received` and `spent` (what the address got and what its spent coins were "
         "worth), `balance` (after the transaction), `confirmations`, `blockheight`, `blockhash`, "
         "`blocktime` and `blockindex` (position in the block). Amounts are in BZT.",
         {after_left_chain, count_out_of_range, no_index},
         "ADDRESS 10",
         get_address_history},
        {"getaddressutxos",
         group,
         "Lists the confirmed, unspent coins of an address, newest first",
         {address_parameter,
          count_parameter,
          {"after", text, "start after this coin, written TXID:N: `next` of the previous answer",
           "null"}},
         "An object: `address`, `coins`, and `next` if there are more. Each coin has `txid`, "
         "`vout`, `amount` (BZT), `coinbase` (if true, the coin must mature before it can be "
         "spent), `confirmations`, `blockheight`, `blockhash` and `blocktime`.",
         {after_left_chain,
          {ErrorCode::invalid_parameter, "`count` is not from 1 to 1000, or `after` is not a coin"},
          no_index},
         "ADDRESS 10",
         get_address_utxos},
    };
}

}  // namespace bezant::rpc
