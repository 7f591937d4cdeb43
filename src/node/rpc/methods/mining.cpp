// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <algorithm>
#include <boost/json.hpp>

#include "node/rpc/json/ledger_json.hpp"
#include "node/rpc/limits.hpp"
#include "node/rpc/methods/groups.hpp"

namespace bezant::rpc {

namespace {

/// Number of blocks over which the network's hash rate is averaged; bitcoind's default.
constexpr std::uint32_t estimate_blocks = 120;

/// Estimates the network's hash rate: the work of the last blocks divided by the time between them.
/// For display only, because it is a floating-point number.
double network_hashes_per_second(const Call& call) {
    const LocalChain& chain = call.node.participant().chain();
    const BlockTree& blocks = call.node.archive().blocks();
    const std::uint32_t height = chain.height().value;
    const BlockNode& tip = blocks[chain.tip()];
    const BlockNode& first =
        blocks[chain.block_at(Height{height - std::min(height, estimate_blocks)})];
    if (tip.header.time <= first.header.time) return 0;
    return (tip.work - first.work).to_double() / (tip.header.time - first.header.time);
}

Answer get_mining_info(const Call& call) {
    const LocalChain& chain = call.node.participant().chain();
    const Archive& archive = call.node.archive();
    const node::MiningReport mining = call.node.mining();
    const CompactTarget target = archive.blocks()[chain.tip()].header.target;
    return json::object{{"blocks", chain.height().value},
                        {"bits", shown_bits(target)},
                        {"difficulty", difficulty_of(target)},
                        {"networkhashps", network_hashes_per_second(call)},
                        {"pooledtx", call.node.participant().mempool().size()},
                        {"chain", archive.parameters().name},
                        {"threads", mining.threads},
                        {"hashps", mining.hashes_per_second}};
}

Answer set_mining(const Call& call) {
    const std::uint32_t threads = call.arguments.number(0);
    if (threads > mining_threads_max) {
        return fail(ErrorCode::invalid_parameter,
                    fmt::format("parameter 'threads': got {}, expected at most {}", threads,
                                mining_threads_max));
    }
    call.node.mine(threads);
    return json::value(nullptr);
}

json::object worker_in_json(const std::string& name, const stratum::WorkerCounts& worker,
                            Time now) {
    json::object object{{"worker", name}};
    for (std::size_t i = 0; i < stratum::share_outcomes; ++i)
        object[to_text(static_cast<stratum::ShareOutcome>(i))] = worker.shares[i];
    object["blocks"] = worker.blocks;
    object["hashes"] = worker.hashes;
    object["hashps"] = stratum::WorkerBook::hashes_per_second(worker, now);
    object["lastshare"] = worker.last_share_at ? unix_seconds(*worker.last_share_at) : 0;
    return object;
}

Answer get_stratum_info(const Call& call) {
    if (call.workers == nullptr)
        return fail(ErrorCode::miscellaneous,
                    "this node does not listen for mining programs: start it with --stratum");
    json::array workers;
    for (const auto& [name, worker] : call.workers->workers())
        workers.emplace_back(worker_in_json(name, worker, call.node.now()));
    return json::object{{"clients", call.workers->clients}, {"workers", std::move(workers)}};
}

}  // namespace

std::vector<Method> mining_methods() {
    constexpr std::string_view group = "Mining";
    return {
        {"getmininginfo",
         group,
         "Returns the state of mining, on the network and on this node",
         {},
         "An object: `blocks` (height of the tip), `bits` and `difficulty` of the tip, "
         "`networkhashps` (estimated hashes per second of the network, from the last 120 blocks), "
         "`pooledtx` (number of payments in the mempool), `chain` (name of the network), and for "
         "this "
         "node `threads` (0: it does not mine) and `hashps` (hashes per second).",
         {},
         "",
         get_mining_info},
        {"getstratuminfo",
         group,
         "Lists the workers that mine for this node over Stratum, with the results of their shares",
         {},
         "An object: `clients` (number of connected programs) and `workers`. Each worker has "
         "`worker` (its name), the numbers of its shares that were `accepted`, `stale`, "
         "`duplicate`, `low` (the hash is above the share's target) and `malformed`, `blocks` (how "
         "many of its shares became the tip), `hashes` (the expected number of tries behind its "
         "accepted shares), `hashps` (hashes per second in the last minutes) and `lastshare` (when "
         "its last share was accepted, in seconds since 1970; 0: never).",
         {{ErrorCode::miscellaneous,
           "the node does not listen for mining programs (`bezant node --stratum`)"}},
         "",
         get_stratum_info},
        {"setmining",
         group,
         "Sets the number of threads that this node mines on",
         {{"threads", ParameterType::number, "number of threads; 0: stop mining"}},
         "Null.",
         {{ErrorCode::invalid_parameter, "`threads` is above 1024"}},
         "1",
         set_mining},
    };
}

}  // namespace bezant::rpc
