// SPDX-License-Identifier: Apache-2.0
#include <boost/json.hpp>

#include "core/ledger/codec.hpp"
#include "node/rpc/chain_lookup.hpp"
#include "node/rpc/json/ledger_json.hpp"
#include "node/rpc/methods/groups.hpp"

namespace bezant::rpc {

namespace {

Answer get_block_hash(const Call& call) {
    const auto block = block_at_height(call.node, call.arguments.number(0));
    if (!block) return unexpected{block.error()};
    return json::value(shown_hash(call.node.archive().blocks()[*block].hash));
}

Answer get_block_header(const Call& call) {
    const auto block = find_block(call.node, call.arguments.hash<BlockHash>(0));
    if (!block) return unexpected{block.error()};
    if (call.arguments.flag(1)) return header_in_json(call.node, *block);
    return json::value(to_hex(encoded(call.node.archive().blocks()[*block].header)));
}

Answer get_block(const Call& call) {
    constexpr std::uint32_t verbosity_max = 2;
    const auto block = find_body(call.node, call.arguments.hash<BlockHash>(0));
    if (!block) return unexpected{block.error()};
    const std::uint32_t verbosity = call.arguments.number(1);
    if (verbosity > verbosity_max)
        return fail(ErrorCode::invalid_parameter, "parameter 'verbosity': expected 0, 1 or 2");
    if (verbosity > 0) {
        return block_in_json(call.node, *block,
                             verbosity == 1 ? Transactions::by_id : Transactions::whole);
    }
    call.node.load(*block);
    return json::value(to_hex(encoded(call.node.archive().assemble(*block))));
}

const ErrorCase no_such_block{ErrorCode::invalid_address_or_key,
                              "the node knows no block with this hash"};
const ErrorCase no_body{ErrorCode::miscellaneous, "the node has only the header of this block"};

}  // namespace

std::vector<Method> block_methods() {
    using enum ParameterType;
    constexpr std::string_view group = "Chain";
    return {
        {"getblockhash",
         group,
         "Returns the hash of the block at this height of the best chain",
         {{"height", number, "height of the block"}},
         "The hash.",
         {{ErrorCode::invalid_parameter, "the best chain ends below this height"}},
         "0",
         get_block_hash},
        {"getblockheader",
         group,
         "Returns the header of a block",
         {{"blockhash", hash, "hash of the block"},
          {"verbose", boolean,
           "true: an object; false: the 80 bytes of the header in hexadecimal digits", "true"}},
         "An object: `hash`, `confirmations` (-1 if the block is not on the best chain), `height`, "
         "`version`, `versionHex`, `merkleroot`, `time`, `mediantime`, `nonce`, `bits`, "
         "`difficulty`, `chainwork`, and, if they exist, `previousblockhash` and `nextblockhash`.",
         {no_such_block},
         "00000000000000000000000000000000000000000000000000000000000000ff",
         get_block_header},
        {"getblock",
         group,
         "Returns a block",
         {{"blockhash", hash, "hash of the block"},
          {"verbosity", verbosity,
           "0: the bytes of the block in hexadecimal digits; 1: an object with the ids of the "
           "transactions; 2: an object with the transactions",
           "1"}},
         "An object with the members of getblockheader, `nTx` (number of transactions), `size` "
         "(bytes), `miner` (an address) and `tx`. A block that was found valid also has `fees`, "
         "`issued` (new money) and `supply` (all money after this block), in BZT.",
         {no_such_block, no_body, {ErrorCode::invalid_parameter, "`verbosity` is above 2"}},
         "00000000000000000000000000000000000000000000000000000000000000ff 2",
         get_block},
    };
}

}  // namespace bezant::rpc
