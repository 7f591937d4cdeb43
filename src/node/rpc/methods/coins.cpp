// SPDX-License-Identifier: Apache-2.0
#include <boost/json.hpp>

#include "node/rpc/chain_lookup.hpp"
#include "node/rpc/json/ledger_json.hpp"
#include "node/rpc/methods/groups.hpp"

namespace bezant::rpc {

namespace {

Answer get_tx_out(const Call& call) {
    const OutPoint outpoint{.transaction = call.arguments.hash<TransactionId>(0),
                            .index = call.arguments.number(1)};
    const auto coin = find_unspent(call.node, outpoint, call.arguments.flag(2));
    if (!coin) return json::value(nullptr);
    const Archive& archive = call.node.archive();
    json::object object = output_in_json(coin->output, outpoint.index, archive.parameters());
    object["bestblock"] = shown_hash(archive.blocks()[call.node.participant().chain().tip()].hash);
    object["confirmations"] = confirmations_of(call.node, *coin);
    object["coinbase"] = coin->coinbase;
    return object;
}

}  // namespace

std::vector<Method> coin_methods() {
    using enum ParameterType;
    constexpr std::string_view group = "Chain";
    return {
        {"gettxout",
         group,
         "Returns an unspent coin",
         {{"txid", hash, "id of the transaction that created the coin"},
          {"n", number, "position of the coin among the transaction's outputs, from 0"},
          {"include_mempool", boolean,
           "whether payments in the pool count: those that spend the coin, and those that create "
           "it",
           "true"}},
         "Null if the coin does not exist or is spent. Otherwise an object: `value` (BZT), `n`, "
         "`address`, `bestblock`, `confirmations` (0: not in a block yet), `coinbase` (if true, "
         "the coin must mature before it can be spent).",
         {},
         "00000000000000000000000000000000000000000000000000000000000000ff 0",
         get_tx_out},
    };
}

}  // namespace bezant::rpc
