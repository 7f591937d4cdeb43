// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <algorithm>
#include <boost/json.hpp>
#include <numeric>
#include <vector>

#include "node/rpc/block_payments.hpp"
#include "node/rpc/chain_lookup.hpp"
#include "node/rpc/json/ledger_json.hpp"
#include "node/rpc/methods/groups.hpp"

namespace bezant::rpc {

namespace {

/// One number for each payment of a block, in no order.
using Values = std::vector<std::uint64_t>;

std::uint64_t sum_of(const Values& values) {
    return std::accumulate(values.begin(), values.end(), std::uint64_t{0});
}

std::uint64_t average(std::uint64_t sum, std::uint64_t count) {
    return count == 0 ? 0 : sum / count;
}

/// The median, or the mean of the two middle values, rounded down; 0 without values.
std::uint64_t median(Values values) {
    if (values.empty()) return 0;
    std::ranges::sort(values);
    const std::size_t middle = values.size() / 2;
    if (values.size() % 2 == 1) return values[middle];
    return std::midpoint(values[middle - 1], values[middle]);
}

/// What getblockstats needs to know of a block.
struct Facts {
    Values fees;   ///< in units
    Values sizes;  ///< in bytes
    Values rates;  ///< fee for each byte, rounded down
    std::uint64_t inputs = 0;
    std::uint64_t outputs = 0;  ///< those of the coinbase included
    std::uint64_t paid = 0;     ///< value of the payments' outputs, in units
};

std::uint64_t value_of(const Transaction& transaction) {
    std::uint64_t sum = 0;
    for (const Output& output : transaction.outputs) sum += output.amount.value;
    return sum;
}

Facts facts_of(node::RunningNode& node, BlockIndex block) {
    Facts facts;
    node.load(block);
    const TransactionTable& transactions = node.archive().transactions();
    facts.outputs = transactions[node.archive().body(block).front()].transaction.outputs.size();
    for_each_payment(node, block, [&](std::size_t, TransactionIndex index, SpentCoins spent) {
        const TransactionFact& fact = transactions[index];
        const std::uint64_t paid = value_of(fact.transaction);
        std::uint64_t fee = 0;
        for (const SpentCoin& coin : spent) fee += coin.coin.output.amount.value;
        fee -= paid;
        facts.fees.push_back(fee);
        facts.sizes.push_back(fact.bytes);
        facts.rates.push_back(fee / fact.bytes);
        facts.inputs += spent.size();
        facts.outputs += fact.transaction.outputs.size();
        facts.paid += paid;
    });
    return facts;
}

/// The fee rates below which 10, 25, 50, 75 and 90 % of the payments' bytes are.
json::array percentiles(const Facts& facts) {
    std::vector<std::size_t> order(facts.rates.size());
    std::iota(order.begin(), order.end(), std::size_t{0});
    std::ranges::sort(order, {}, [&](std::size_t i) { return facts.rates[i]; });
    const std::uint64_t size = sum_of(facts.sizes);
    json::array list;
    for (const std::uint64_t percent : {10U, 25U, 50U, 75U, 90U}) {
        std::uint64_t bytes = 0;
        std::uint64_t rate = 0;
        for (const std::size_t i : order) {
            rate = facts.rates[i];
            bytes += facts.sizes[i];
            if (bytes * 100 >= size * percent) break;
        }
        list.emplace_back(rate);
    }
    return list;
}

/// Adds the smallest, the largest, the average and the median value, under bitcoind's names.
void add_spread(json::object& object, std::string_view name, const Values& values) {
    const auto name_with = [&](std::string_view what) { return fmt::format("{}{}", what, name); };
    object[name_with("min")] = values.empty() ? 0 : *std::ranges::min_element(values);
    object[name_with("max")] = values.empty() ? 0 : *std::ranges::max_element(values);
    object[name_with("avg")] = average(sum_of(values), values.size());
    object[name_with("median")] = median(values);
}

json::object statistics_of(const Call& call, BlockIndex block) {
    const Archive& archive = call.node.archive();
    const BlockNode& entry = archive.blocks()[block];
    const Facts facts = facts_of(call.node, block);
    const std::uint64_t size = sum_of(facts.sizes);
    json::object object{{"blockhash", shown_hash(entry.hash)},
                        {"height", entry.height.value},
                        {"time", entry.header.time},
                        {"mediantime", archive.context_of(block).median_time_past},
                        {"txs", facts.fees.size() + 1},
                        {"ins", facts.inputs},
                        {"outs", facts.outputs},
                        {"utxo_increase", static_cast<std::int64_t>(facts.outputs - facts.inputs)},
                        {"subsidy", subsidy_at(entry.height, archive.parameters()).value},
                        {"totalfee", sum_of(facts.fees)},
                        {"total_out", facts.paid},
                        {"total_size", size},
                        {"feerate_percentiles", percentiles(facts)}};
    add_spread(object, "fee", facts.fees);
    add_spread(object, "txsize", facts.sizes);
    add_spread(object, "feerate", facts.rates);
    object.erase("medianfeerate");  // the third percentile
    object["avgfeerate"] = average(sum_of(facts.fees), size);
    return object;
}

Result<BlockIndex, RpcError> block_named(const Call& call) {
    if (!call.arguments.is_hash(0)) return block_at_height(call.node, call.arguments.number(0));
    const auto block = find_block(call.node, call.arguments.hash<BlockHash>(0));
    if (!block || call.node.participant().chain().is_on_best_chain(*block)) return block;
    return fail(ErrorCode::invalid_address_or_key, "this block is not on the best chain");
}

Answer get_block_stats(const Call& call) {
    const auto block = block_named(call);
    if (!block) return unexpected{block.error()};
    const std::vector<std::string> names = call.arguments.texts(1);
    if (names.empty()) return statistics_of(call, *block);
    const json::object all = statistics_of(call, *block);
    json::object chosen;
    for (const std::string& name : names) {
        const json::value* value = all.if_contains(name);
        if (value == nullptr) {
            return fail(ErrorCode::invalid_parameter,
                        fmt::format("parameter 'stats': there is no '{}'", name.substr(0, 40)));
        }
        chosen[name] = *value;
    }
    return chosen;
}

}  // namespace

std::vector<Method> block_statistics_methods() {
    using enum ParameterType;
    return {
        {"getblockstats",
         "Chain",
         "Returns statistics of the payments in a block of the best chain",
         {{"hash_or_height", block, "the block"},
          {"stats", texts, "names of the members to return; if there is none, all", "[]"}},
         "An object: `blockhash`, `height`, `time`, `mediantime`, `txs` (number of transactions), "
         "`ins`, `outs`, `utxo_increase`, `subsidy`, `totalfee`, `total_out`, `total_size`, "
         "`minfee`, `maxfee`, `avgfee`, `medianfee`, `mintxsize`, `maxtxsize`, `avgtxsize`, "
         "`mediantxsize`, `minfeerate`, `maxfeerate`, `avgfeerate`, `feerate_percentiles` (below "
         "them are 10, 25, 50, 75 and 90 % of the bytes). As in bitcoind, amounts are integers "
         "here, in units of 0.00000001 BZT, and the coinbase counts only in `txs`, `outs` and "
         "`utxo_increase`.",
         {{ErrorCode::invalid_address_or_key,
           "the node knows no block with this hash, or it is not on the best chain"},
          {ErrorCode::invalid_parameter,
           "the best chain ends below this height, or `stats` has an unknown name"}},
         "1",
         get_block_stats}};
}

}  // namespace bezant::rpc
