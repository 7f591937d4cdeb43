// SPDX-License-Identifier: Apache-2.0
// Methods with which tests cause reorganisations, and let time pass.
#include "node/rpc/chain_lookup.hpp"
#include "node/rpc/methods/groups.hpp"

namespace bezant::rpc {

namespace {

Answer invalidate_block(const Call& call) {
    const auto block = find_block(call.node, call.arguments.hash<BlockHash>(0));
    if (!block) return unexpected{block.error()};
    if (*block == genesis_index)
        return fail(ErrorCode::invalid_parameter, "every chain begins with the genesis block");
    if (!call.node.participant().chain().is_connected(*block)) {
        return fail(ErrorCode::miscellaneous,
                    "the block is invalid already, or the node has not validated it yet");
    }
    call.node.handle(BlockSetAside{.block = *block, .is_aside = true});
    return json::value(nullptr);
}

Answer reconsider_block(const Call& call) {
    const auto block = find_block(call.node, call.arguments.hash<BlockHash>(0));
    if (!block) return unexpected{block.error()};
    call.node.handle(BlockSetAside{.block = *block, .is_aside = false});
    return json::value(nullptr);
}

Answer set_mock_time(const Call& call) {
    for (const char* name : {"main", "test"}) {
        if (call.node.archive().parameters().genesis_hash ==
            built_in_parameters(name)->genesis_hash)
            return fail(ErrorCode::miscellaneous, "setmocktime works only on private networks");
    }
    const std::uint32_t time = call.arguments.number(0);
    call.node.handle(time == 0 ? LedgerTimeSet{} : LedgerTimeSet{from_unix_seconds(time)});
    return json::value(nullptr);
}

}  // namespace

std::vector<Method> testing_methods() {
    using enum ParameterType;
    constexpr std::string_view group = "Testing";
    constexpr std::string_view some_hash =
        "00000000000000000000000000000000000000000000000000000000000000ff";
    const ErrorCase unknown{ErrorCode::invalid_address_or_key, "the node knows no such block"};
    return {
        {"invalidateblock",
         group,
         "Marks a block and its descendants as invalid on this node, also after a restart",
         {{"blockhash", hash, "hash of the block"}},
         "Null. The node follows the best other chain, and the payments of the blocks that it "
         "leaves return to its mempool. It reads all those blocks into memory. Peers that still "
         "follow the block stay connected.",
         {unknown,
          {ErrorCode::invalid_parameter, "it is the genesis block"},
          {ErrorCode::miscellaneous, "the node has not validated the block"}},
         some_hash,
         invalidate_block},
        {"reconsiderblock",
         group,
         "Undoes invalidateblock for a block, its ancestors and its descendants",
         {{"blockhash", hash, "hash of the block"}},
         "Null. A block that breaks a rule stays invalid.",
         {unknown},
         some_hash,
         reconsider_block},
        {"setmocktime",
         group,
         "Freezes the clock by which this node creates and validates blocks, until its next start",
         {{"timestamp", number, "seconds since 1970; 0: the real clock again"}},
         "Null. Connections, bans, the mempool and the wallet keep the real time. Give all nodes "
         "the "
         "same time, or they refuse each other's blocks.",
         {{ErrorCode::miscellaneous, "the network is `main` or `test`"}},
         "0",
         set_mock_time},
    };
}

}  // namespace bezant::rpc
