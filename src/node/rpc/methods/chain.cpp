// SPDX-License-Identifier: Apache-2.0
#include <boost/json.hpp>

#include "node/rpc/json/ledger_json.hpp"
#include "node/rpc/methods/groups.hpp"

namespace bezant::rpc {

namespace {

const LocalChain& chain_of(const Call& call) { return call.node.participant().chain(); }

const BlockNode& entry_of(const Call& call, BlockIndex block) {
    return call.node.archive().blocks()[block];
}

Answer get_blockchain_info(const Call& call) { return chain_in_json(call.node); }

Answer get_best_block_hash(const Call& call) {
    return json::value(shown_hash(entry_of(call, chain_of(call).tip()).hash));
}

Answer get_block_count(const Call& call) { return json::value(chain_of(call).height().value); }

Answer get_difficulty(const Call& call) {
    return json::value(difficulty_of(entry_of(call, chain_of(call).tip()).header.target));
}

std::string_view tip_status(const LocalChain& chain, BlockIndex block) {
    if (block == chain.tip()) return "active";
    if (chain.violation(block) || chain.is_set_aside(block)) return "invalid";
    if (chain.is_connected(block)) return "valid-fork";
    return chain.has_body(block) ? "valid-headers" : "headers-only";
}

bool has_known_child(const Call& call, const BlockNode& entry) {
    const BlockTree& blocks = call.node.archive().blocks();
    for (BlockIndex child = entry.first_child; child != no_block;
         child = blocks[child].next_sibling) {
        if (chain_of(call).has_header(child)) return true;
    }
    return false;
}

json::object tip_in_json(const Call& call, BlockIndex block) {
    const LocalChain& chain = chain_of(call);
    const BlockTree& blocks = call.node.archive().blocks();
    const BlockIndex fork = blocks.fork_point(block, chain.tip());
    return {{"height", blocks[block].height.value},
            {"hash", shown_hash(blocks[block].hash)},
            {"branchlen", blocks[block].height.value - blocks[fork].height.value},
            {"status", tip_status(chain, block)}};
}

/// Lists the last block of each branch. The tip of the best chain is always listed, even if a
/// header builds on it.
Answer get_chain_tips(const Call& call) {
    json::array tips;
    for (std::uint32_t i = 0; i < call.node.archive().blocks().size(); ++i) {
        const BlockIndex block{i};
        if (!chain_of(call).has_header(block)) continue;
        if (block == chain_of(call).tip() || !has_known_child(call, entry_of(call, block)))
            tips.emplace_back(tip_in_json(call, block));
    }
    return tips;
}

boost::asio::awaitable<Answer> wait_for_new_block(const Call& call) {
    constexpr Duration without_end = seconds(std::int64_t{3'650} * 86'400);
    const std::uint32_t timeout = call.arguments.number(0);
    const bool has_moved = call.arguments.has(1) && call.arguments.hash<BlockHash>(1) !=
                                                        entry_of(call, chain_of(call).tip()).hash;
    if (!has_moved) {
        const bool is_open = co_await call.watch.wait_for_tip(
            timeout == 0 ? without_end : milliseconds(timeout), call.caller);
        if (!is_open) co_return fail(ErrorCode::miscellaneous, ended_wait);
    }
    const BlockNode& tip = entry_of(call, chain_of(call).tip());
    json::object answer;
    answer["hash"] = shown_hash(tip.hash);
    answer["height"] = tip.height.value;
    co_return answer;
}

Method waiting_method() {
    return {
        "waitfornewblock",
        "Chain",
        "Waits until the tip changes",
        {{"timeout", ParameterType::number, "the longest wait in milliseconds; 0: no limit", "0"},
         {"current_tip", ParameterType::hash,
          "the tip that the caller knows; if it is not the node's, the answer comes at once",
          "null"}},
        "An object: `hash` and `height` of the tip, also after the timeout.",
        {},
        "1000",
        wait_for_new_block};
}

}  // namespace

std::vector<Method> chain_methods() {
    constexpr std::string_view group = "Chain";
    return {
        {"getblockchaininfo",
         group,
         "Returns the state of the best chain",
         {},
         "An object: `chain` (name of the network), `blocks` (height of the tip), `headers` "
         "(height of the best header), `bestblockhash`, `bits`, `difficulty`, `time` and "
         "`mediantime` of the tip (times in seconds since 1970), `chainwork` (expected number of "
         "hashes, in hexadecimal digits), `supply` (all money, in BZT), `initialblockdownload` "
         "(whether the node is fetching a chain that is more than two blocks ahead), `pruned`, "
         "`state` (`up_to_date`, `catching_up`, `alone`, `old_tip`, `clock_differs` or `stopped`), "
         "`advice` (on that state, for a person) and [`conditions`](node-reference.md#conditions) "
         "(each with `name`, `problem`, the ids of its `machines`, and `advice`). A [network with "
         "a unit](node-reference.md#a-clubs-own-money) also has `title`, `unit`, `reserve` (its "
         "address) and `held_payments` (delayed by this node's rate limit).",
         {},
         "",
         get_blockchain_info},
        {"getbestblockhash",
         group,
         "Returns the hash of the tip, the last block of the best chain",
         {},
         "The hash.",
         {},
         "",
         get_best_block_hash},
        {"getblockcount",
         group,
         "Returns the height of the best chain",
         {},
         "The height. The genesis block has height 0.",
         {},
         "",
         get_block_count},
        {"getchaintips",
         group,
         "Lists the last block of each known branch",
         {},
         "A list of objects: `height`, `hash`, `branchlen` (number of blocks that are not on the "
         "best chain), `status`: `active`, `valid-fork`, `valid-headers` (blocks before it are "
         "missing), `headers-only` or `invalid`.",
         {},
         "",
         get_chain_tips},
        {"getdifficulty",
         group,
         "Returns how many times harder the target of the tip is than Bitcoin's easiest target",
         {},
         "A number.",
         {},
         "",
         get_difficulty},
        waiting_method(),
    };
}

}  // namespace bezant::rpc
