// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <boost/json.hpp>

#include "club/register.hpp"
#include "core/crypto/hash.hpp"
#include "core/ledger/currency.hpp"
#include "core/ledger/reference.hpp"
#include "node/rpc/chain_lookup.hpp"
#include "node/rpc/json/ledger_json.hpp"
#include "node/rpc/methods/groups.hpp"
#include "node/store/records.hpp"
#include "wallet/books/wallet_meaning.hpp"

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

/// Nobody can spend the board's coins, so their heights lead to all entries, even without an index.
Register register_in(const std::set<Height>& heights, node::RunningNode& node) {
    std::vector<ChainPayment> payments;
    for (const Height height : heights) {
        const BlockIndex index = node.participant().chain().block_at(height);
        node.load(index);
        Block block = node.archive().assemble(index);
        for (std::uint32_t i = 1; i < block.transactions.size(); ++i)
            payments.push_back(
                chain_payment(std::move(block.transactions[i]), height, i, block.header.time));
    }
    const Parameters& rules = node.archive().parameters();
    return Register::of({rules.genesis_hash, rules.genesis.transactions.front(), {}, {}}, payments);
}

Answer get_tx_out_set_info(const Call& call) {
    Sha256 hash;
    std::uint64_t coins = 0;
    std::uint64_t transactions = 0;
    TransactionId last;
    Amount sum;
    std::map<PublicKeyHash, Amount> held;
    std::set<Height> with_entries;
    const Parameters& rules = call.node.archive().parameters();
    const bool is_club = reserve_of(rules).has_value();
    const PublicKeyHash board = board_of(rules.genesis_hash);
    call.node.each_coin([&](const OutPoint& outpoint, const Coin& coin) {
        hash.update(store::coin_key(outpoint)).update(store::bytes_of(coin));
        if (is_id_coin(outpoint)) return true;
        if (std::exchange(last, outpoint.transaction) != outpoint.transaction) ++transactions;
        ++coins;
        sum.value += coin.output.amount.value;
        if (is_club) held[coin.output.owner].value += coin.output.amount.value;
        if (is_club && coin.output.owner == board) with_entries.insert(coin.height);
        return true;
    });
    const BlockNode& tip = call.node.archive().blocks()[call.node.participant().chain().tip()];
    json::object object{{"height", tip.height.value},
                        {"bestblock", shown_hash(tip.hash)},
                        {"txouts", coins},
                        {"transactions", transactions},
                        {"hash_serialized", to_hex(hash.finish().view())},
                        {"total_amount", in_json(sum)}};
    if (!is_club) return object;
    sum.value -= held[board].value;
    const Register book = register_in(with_entries, call.node);
    const Amount reserve = held[book.treasurer()];
    object["in_reserve"] = in_json(reserve);
    // Below that, the larger entries of the register cannot be paid.
    if (reserve < bezants(1)) {
        object["warning"] = fmt::format(
            "the treasurer's wallet has only {}, so she can neither top up nor change the "
            "register: "
            "let the bar hand in its takings, or a member cash out",
            money_text(reserve, rules.currency));
    }
    for (const Register::Term& term : book.terms)
        sum.value -= std::exchange(held[term.treasurer], {}).value;
    object["in_circulation"] = in_json(sum);
    Amount owed;
    for (const auto& [owner, amount] : held)
        if (!book.is_club(owner)) add(owed, amount);
    object["owed"] = in_json(owed);
    return object;
}

}  // namespace

std::vector<Method> coin_methods() {
    using enum ParameterType;
    constexpr std::string_view group = "Chain";
    return {
        {"gettxout",
         group,
         "Returns an unspent coin (UTXO)",
         {{"txid", hash, "id of the transaction that created the coin"},
          {"n", number, "position of the coin among the transaction's outputs, from 0"},
          {"include_mempool", boolean,
           "whether payments in the mempool count: those that spend the coin, and those that "
           "create "
           "it",
           "true"}},
         "Null if the coin does not exist or is spent. Otherwise an object: `value` (BZT), `n`, "
         "`address`, `bestblock`, `confirmations` (0: not in a block yet), `coinbase` (if true, "
         "the coin must mature before it can be spent).",
         {},
         "00000000000000000000000000000000000000000000000000000000000000ff 0",
         get_tx_out},
        {"gettxoutsetinfo",
         group,
         "Counts and hashes all unspent coins (the UTXO set). The node does nothing else meanwhile",
         {without_effect("hash_type", text, "\"hash_serialized_3\"")},
         "An object: `height`, `bestblock`, `txouts` (number of coins), `transactions` (that have "
         "one), `total_amount` (BZT), and `hash_serialized`: the SHA-256 of the key and the record "
         "of each coin, as in the [store](spec/formats.md#store), in the order of the keys. Nodes "
         "with "
         "the same tip have the same hash. On a [network with a "
         "unit](node-reference.md#a-clubs-own-money), "
         "`in_circulation` is all money but that of the present and former treasurers, and what "
         "entries of the register have cost. `owed` is that without the money of the bar. "
         "`in_reserve` is that of the present treasurer, and a "
         "`warning` says if it is below 1.00.",
         {},
         "",
         get_tx_out_set_info},
    };
}

}  // namespace bezant::rpc
