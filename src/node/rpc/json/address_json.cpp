// SPDX-License-Identifier: Apache-2.0
#include "node/rpc/json/address_json.hpp"

#include <fmt/format.h>

#include <boost/json.hpp>
#include <vector>

#include "core/ledger/address.hpp"
#include "node/rpc/json/ledger_json.hpp"
#include "node/rpc/limits.hpp"

namespace bezant::rpc {

namespace {

using store::HistoryLine;
using store::IndexReader;

json::object about(node::RunningNode& node, const PublicKeyHash& owner) {
    return {{"address", address_of(owner, node.archive().parameters().address_prefix)}};
}

/// Adds the members that describe the block of the best chain at this height.
void add_block_at(json::object& object, node::RunningNode& node, Height height) {
    const LocalChain& chain = node.participant().chain();
    const BlockNode& block = node.archive().blocks()[chain.block_at(height)];
    object["confirmations"] = chain.confirmations(chain.block_at(height));
    object["blockheight"] = height.value;
    object["blockhash"] = shown_hash(block.hash);
    object["blocktime"] = block.header.time;
}

json::object line_in_json(node::RunningNode& node, const HistoryLine& line) {
    json::object object{{"txid", shown_hash(line.entry.id)},
                        {"received", in_json(line.entry.received)},
                        {"spent", in_json(line.entry.spent)},
                        {"balance", in_json(line.entry.balance)}};
    add_block_at(object, node, line.location.height);
    object["blockindex"] = line.location.position;
    return object;
}

json::object coin_in_json(node::RunningNode& node, const SpentCoin& coin) {
    json::object object{{"txid", shown_hash(coin.outpoint.transaction)},
                        {"vout", coin.outpoint.index},
                        {"amount", in_json(coin.coin.output.amount)},
                        {"coinbase", coin.coin.coinbase}};
    add_block_at(object, node, coin.coin.height);
    return object;
}

std::string shown_outpoint(const OutPoint& outpoint) {
    return fmt::format("{}:{}", shown_hash(outpoint.transaction), outpoint.index);
}

/// The index; an error if `count` is out of range or the index cannot be used.
Result<IndexReader, RpcError> index_for(node::RunningNode& node, std::uint32_t count) {
    if (count != 0 && count <= address_entries_per_answer_max) return index_of(node);
    return fail(ErrorCode::invalid_parameter,
                fmt::format("parameter 'count': got {}, expected 1 to {}", count,
                            address_entries_per_answer_max));
}

/// The location of the transaction after which a page starts.
Result<store::TransactionLocation, RpcError> location_of(const IndexReader& index,
                                                         const TransactionId& after) {
    if (const auto location = index.find(after)) return *location;
    return fail(ErrorCode::invalid_address_or_key,
                "parameter 'after': this transaction is no longer on the best chain; start again "
                "without 'after'");
}

/// Removes the entry that was read only to learn whether there are more than `count`. Returns
/// whether there are.
template <class Thing>
bool remove_surplus(std::vector<Thing>& things, std::uint32_t count) {
    if (things.size() <= count) return false;
    things.pop_back();
    return true;
}

}  // namespace

Result<json::object, RpcError> balance_in_json(node::RunningNode& node,
                                               const PublicKeyHash& owner) {
    const auto index = index_of(node);
    if (!index) return unexpected{index.error()};
    const store::AddressEntry last = index->last(owner);
    json::object object = about(node, owner);
    object["balance"] = in_json(last.balance);
    object["txcount"] = last.number;
    return object;
}

Result<json::object, RpcError> history_in_json(node::RunningNode& node, const PublicKeyHash& owner,
                                               std::uint32_t count,
                                               const std::optional<TransactionId>& after) {
    const auto index = index_for(node, count);
    if (!index) return unexpected{index.error()};
    std::optional<store::TransactionLocation> before;
    if (after) {
        const auto location = location_of(*index, *after);
        if (!location) return unexpected{location.error()};
        before = *location;
    }
    std::vector<HistoryLine> lines = index->history(owner, count + std::size_t{1}, before);
    const bool has_more = remove_surplus(lines, count);
    json::array list;
    for (const HistoryLine& line : lines) list.emplace_back(line_in_json(node, line));
    json::object object = about(node, owner);
    object["transactions"] = std::move(list);
    if (has_more) object["next"] = shown_hash(lines.back().entry.id);
    return object;
}

Result<json::object, RpcError> coins_in_json(node::RunningNode& node, const PublicKeyHash& owner,
                                             std::uint32_t count,
                                             const std::optional<OutPoint>& after) {
    const auto index = index_for(node, count);
    if (!index) return unexpected{index.error()};
    std::optional<std::pair<Height, OutPoint>> last;
    if (after) {
        const auto location = location_of(*index, after->transaction);
        if (!location) return unexpected{location.error()};
        last = {location->height, *after};
    }
    std::vector<SpentCoin> coins = index->coins(owner, count + std::size_t{1}, last);
    const bool has_more = remove_surplus(coins, count);
    json::array list;
    for (const SpentCoin& coin : coins) list.emplace_back(coin_in_json(node, coin));
    json::object object = about(node, owner);
    object["coins"] = std::move(list);
    if (has_more) object["next"] = shown_outpoint(coins.back().outpoint);
    return object;
}

}  // namespace bezant::rpc
