// SPDX-License-Identifier: Apache-2.0
#include "node/rpc/json/ledger_json.hpp"

#include <fmt/format.h>

#include <boost/json.hpp>

#include "core/ledger/address.hpp"
#include "core/ledger/codec.hpp"
#include "core/ledger/currency.hpp"

namespace bezant::rpc {

namespace {

/// Bitcoin's easiest target, which has difficulty 1.
constexpr CompactTarget difficulty_one{0x1d00ffff};

json::object input_in_json(const Input& input, bool of_coinbase) {
    json::object object;
    if (of_coinbase) {
        object["coinbase"] = to_hex(input.previous.transaction.view());
    } else {
        object["txid"] = shown_hash(input.previous.transaction);
        object["vout"] = input.previous.index;
    }
    object["publickey"] = to_hex(input.public_key.view());
    object["signature"] = to_hex(input.signature.view());
    return object;
}

BlockStanding standing_of(node::RunningNode& node, BlockIndex block) {
    const Archive& archive = node.archive();
    const LocalChain& chain = node.participant().chain();
    const BlockNode& entry = archive.blocks()[block];
    BlockStanding standing;
    standing.height = entry.height;
    standing.median_time = archive.context_of(block).median_time_past;
    standing.work = entry.work;
    if (chain.is_on_best_chain(block)) {
        standing.confirmations = chain.confirmations(block);
        if (block != chain.tip())
            standing.next = archive.blocks()[chain.block_at(next(entry.height))].hash;
    }
    if (chain.is_connected(block)) standing.sums = archive.sums(block);
    if (const auto certificate = archive.certificate(block))
        standing.signed_by = node.participant().signed_chain()->epochs().voters_of(*certificate);
    return standing;
}

json::object header_members(const BlockHeader& header, const BlockStanding& standing) {
    json::object object{{"hash", shown_hash(block_hash(header))},
                        {"confirmations", -1},
                        {"height", standing.height.value},
                        {"version", header.version},
                        {"versionHex", fmt::format("{:08x}", header.version)},
                        {"merkleroot", shown_hash(header.merkle_root)},
                        {"time", header.time},
                        {"mediantime", standing.median_time},
                        {"nonce", header.nonce},
                        {"bits", shown_bits(header.target)},
                        {"difficulty", difficulty_of(header.target)},
                        {"chainwork", shown_number(standing.work)}};
    if (standing.confirmations) object["confirmations"] = *standing.confirmations;
    if (standing.height != Height{}) object["previousblockhash"] = shown_hash(header.previous);
    if (!standing.signed_by.empty()) object["signed_by"] = keys_in_json(standing.signed_by);
    if (standing.next) object["nextblockhash"] = shown_hash(*standing.next);
    return object;
}

std::string miner_of(const Block& block, const Parameters& parameters) {
    const PublicKey& key = block.transactions.front().inputs.front().public_key;
    return address_of(public_key_hash(key), parameters.address_prefix);
}

json::array transactions_in_json(const Block& block, Transactions how,
                                 const Parameters& parameters) {
    json::array list;
    for (const Transaction& transaction : block.transactions) {
        if (how == Transactions::by_id) {
            list.emplace_back(shown_hash(transaction_id(transaction)));
        } else {
            list.emplace_back(transaction_in_json(transaction, parameters));
        }
    }
    return list;
}

}  // namespace

std::string shown_bits(CompactTarget target) { return fmt::format("{:08x}", target.value); }

std::string shown_number(const Uint256& number) {
    auto bytes = number.to_little_endian();
    return to_hex_reversed(bytes);
}

double difficulty_of(CompactTarget target) {
    const auto number = target_from_compact(target);
    if (!number) return 0;
    return target_from_compact(difficulty_one)->to_double() / number->to_double();
}

json::object output_in_json(const Output& output, std::size_t position,
                            const Parameters& parameters) {
    if (parameters.currency && output.amount == Amount{}) {
        const auto [topic, id] = reference_in(output);
        return {{"value", in_json(output.amount)},
                {"n", position},
                {"topic", to_hex(topic.view())},
                {"id", to_hex(id.view())}};
    }
    return {{"value", in_json(output.amount)},
            {"n", position},
            {"address", address_of(output.owner, parameters.address_prefix)}};
}

json::object transaction_in_json(const Transaction& transaction, const Parameters& parameters) {
    json::array inputs;
    for (const Input& input : transaction.inputs)
        inputs.emplace_back(input_in_json(input, transaction.is_coinbase()));
    json::array outputs;
    for (std::size_t i = 0; i < transaction.outputs.size(); ++i)
        outputs.emplace_back(output_in_json(transaction.outputs[i], i, parameters));
    return {{"txid", shown_hash(transaction_id(transaction))},
            {"hash", shown_hash(full_transaction_id(transaction))},
            {"version", transaction.version},
            {"size", encoded_size(transaction)},
            {"lockheight", transaction.lock_height.value},
            {"vin", std::move(inputs)},
            {"vout", std::move(outputs)}};
}

json::array keys_in_json(const Signers& keys) {
    json::array all;
    for (const PublicKey& key : keys) all.emplace_back(to_hex(key.view()));
    return all;
}

json::object confirmed_in_json(node::RunningNode& node, BlockIndex block,
                               TransactionIndex transaction) {
    const Archive& archive = node.archive();
    const LocalChain& chain = node.participant().chain();
    json::object object =
        transaction_in_json(archive.transactions()[transaction].transaction, archive.parameters());
    object["in_active_chain"] = chain.is_on_best_chain(block);
    object["blockhash"] = shown_hash(archive.blocks()[block].hash);
    object["confirmations"] = chain.confirmations(block);
    object["blocktime"] = archive.blocks()[block].header.time;
    return object;
}

json::array conditions_in_json(const node::RunningNode& node) {
    json::array all;
    for (const node::ConditionReport& each : node.conditions()) {
        json::array machines;
        for (const MachineId id : each.machines) machines.emplace_back(machine_id_text(id));
        all.push_back({{"name", each.name()},
                       {"problem", is_problem(each.kind)},
                       {"machines", std::move(machines)},
                       {"advice", each.advice}});
    }
    return all;
}

json::object chain_in_json(node::RunningNode& node) {
    const LocalChain& chain = node.participant().chain();
    const Archive& archive = node.archive();
    const BlockNode& tip = archive.blocks()[chain.tip()];
    const node::NodeStatus status = node.status();
    json::object object{{"chain", archive.parameters().name},
                        {"blocks", tip.height.value},
                        {"headers", archive.blocks()[chain.best_header()].height.value},
                        {"bestblockhash", shown_hash(tip.hash)},
                        {"bits", shown_bits(tip.header.target)},
                        {"difficulty", difficulty_of(tip.header.target)},
                        {"time", tip.header.time},
                        {"mediantime", archive.context_of(chain.tip()).median_time_past},
                        {"chainwork", shown_number(tip.work)},
                        {"supply", in_json(archive.sums(chain.tip()).supply)},
                        {"initialblockdownload", node.participant().is_catching_up()},
                        {"pruned", false},
                        {"state", to_text(status.state)},
                        {"advice", status.advice},
                        {"conditions", conditions_in_json(node)}};
    if (const SignedChain* const signing = node.participant().signed_chain()) {
        object["signers"] = keys_in_json(signing->epochs().current().signers);
        object["reachable"] = keys_in_json(signing->reachable());
        object["may_fail"] = signing->failures_tolerated();
    }
    if (const Parameters& rules = archive.parameters(); rules.currency) {
        object["title"] = rules.currency->title;
        object["unit"] = rules.currency->unit;
        object["held_payments"] = node.participant().signed_chain()->floods().held();
        if (const auto reserve = reserve_of(rules))
            object["reserve"] = address_of(*reserve, rules.address_prefix);
    }
    return object;
}

std::string transaction_in_hex(const Transaction& transaction) {
    return to_hex(encoded(transaction));
}

json::object header_in_json(node::RunningNode& node, BlockIndex block) {
    return header_members(node.archive().blocks()[block].header, standing_of(node, block));
}

json::object block_in_json(node::RunningNode& node, BlockIndex block, Transactions transactions) {
    node.load(block);
    return block_in_json(node.archive().assemble(block), standing_of(node, block), transactions,
                         node.archive().parameters());
}

json::object block_in_json(const Block& block, const BlockStanding& standing,
                           Transactions transactions, const Parameters& parameters) {
    json::object object = header_members(block.header, standing);
    object["nTx"] = block.transactions.size();
    object["size"] = encoded_size(block);
    object["miner"] = miner_of(block, parameters);
    if (standing.sums) {
        object["fees"] = in_json(standing.sums->fees);
        object["issued"] = in_json(standing.sums->issued);
        object["supply"] = in_json(standing.sums->supply);
    }
    object["tx"] = transactions_in_json(block, transactions, parameters);
    return object;
}

}  // namespace bezant::rpc
