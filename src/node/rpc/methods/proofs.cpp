// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <boost/json.hpp>
#include <set>

#include "node/rpc/chain_lookup.hpp"
#include "node/rpc/inclusion_proof.hpp"
#include "node/rpc/index_lookup.hpp"
#include "node/rpc/json/ledger_json.hpp"
#include "node/rpc/methods/groups.hpp"

namespace bezant::rpc {

namespace {

using IdsToProve = std::set<TransactionId>;

Result<IdsToProve, RpcError> ids_to_prove(const std::vector<std::string>& texts) {
    const auto refused = [](std::string_view why) {
        return fail(ErrorCode::invalid_parameter, fmt::format("parameter 'txids': {}", why));
    };
    if (texts.empty()) return refused("got an empty list, expected at least one id");
    IdsToProve ids;
    for (const std::string& text : texts) {
        const auto id = fixed_from_hex_reversed<TransactionId>(text);
        if (!id) {
            return refused(
                fmt::format("item {} is not {}", ids.size() + 1, to_text(ParameterType::hash)));
        }
        if (!ids.insert(*id).second) return refused(text + " is there twice; give each id once");
    }
    return ids;
}

/// The store finds a coin only by its outpoint, so this tries the first output of each transaction,
/// then the second, and so on. The node stands still meanwhile, hence the limit.
std::optional<BlockIndex> block_of_unspent(node::RunningNode& node, const IdsToProve& ids) {
    constexpr std::size_t lookups_max = 10'000;
    const std::size_t outputs_max =
        node.archive().parameters().transaction_bytes_max / output_bytes;
    std::size_t lookups = 0;
    for (std::uint32_t index = 0; index < outputs_max; ++index) {
        for (const TransactionId& id : ids) {
            if (++lookups > lookups_max) return std::nullopt;
            if (const auto coin = find_unspent(node, {id, index}, false))
                return node.participant().chain().block_at(coin->height);
        }
    }
    return std::nullopt;
}

Result<BlockIndex, RpcError> block_of_ids(node::RunningNode& node, const IdsToProve& ids) {
    const auto index = index_of(node);
    if (index) {
        if (const auto block = find_confirmed(node, *ids.begin())) return *block;
        return fail(ErrorCode::invalid_address_or_key,
                    fmt::format("no block of the best chain has the transaction {}; a payment can "
                                "be proved once it is confirmed",
                                shown_hash(*ids.begin())));
    }
    if (const auto block = block_of_unspent(node, ids)) return *block;
    if (!index.error().needs_index) return unexpected{index.error()};
    return fail(ErrorCode::invalid_address_or_key,
                "found no confirmed and unspent output of these transactions, and " +
                    index.error().message + ", or give the hash of their block as 'blockhash'");
}

Answer proof_in_block(node::RunningNode& node, BlockIndex block, IdsToProve ids) {
    node.load(block);
    const Archive& archive = node.archive();
    const auto body = archive.body(block);
    std::vector<FullTransactionId> leaves;
    for (const TransactionIndex each : body) leaves.push_back(archive.transactions()[each].full_id);
    const MerkleTree tree{leaves};
    InclusionProof proof{.header = archive.blocks()[block].header};
    for (std::uint32_t position = 0; position < body.size(); ++position) {
        const TransactionFact& fact = archive.transactions()[body[position]];
        if (ids.erase(fact.id) != 0)
            proof.entries.push_back({tree.proof(position), fact.transaction});
    }
    if (ids.empty()) return json::value(to_hex(encoded(proof)));
    return fail(ErrorCode::invalid_address_or_key,
                fmt::format("the block {} has no transaction {}; all must be in one block",
                            shown_hash(archive.blocks()[block].hash), shown_hash(*ids.begin())));
}

Answer get_inclusion_proof(const Call& call) {
    const auto ids = ids_to_prove(call.arguments.texts(0));
    if (!ids) return unexpected{ids.error()};
    const auto block = call.arguments.has(1)
                           ? find_body(call.node, call.arguments.hash<BlockHash>(1))
                           : block_of_ids(call.node, *ids);
    if (!block) return unexpected{block.error()};
    return proof_in_block(call.node, *block, *ids);
}

Result<InclusionProof, RpcError> proof_from_hex(std::string_view digits) {
    const auto bytes = from_hex(digits);
    if (!bytes) {
        return fail(ErrorCode::invalid_parameter,
                    "parameter 'proof': expected hexadecimal digits, two for each byte");
    }
    auto proof = inclusion_proof_from_bytes(*bytes);
    if (proof) return *std::move(proof);
    return fail(ErrorCode::miscellaneous,
                fmt::format("parameter 'proof': {}; give the whole result of gettxoutproof",
                            to_text(proof.error())));
}

Answer verify_inclusion_proof(const Call& call) {
    const auto proof = proof_from_hex(call.arguments.text(0));
    if (!proof) return unexpected{proof.error()};
    const std::vector<TransactionId> ids = proven_ids(*proof);
    json::array shown_ids;
    if (ids.empty()) return shown_ids;
    const BlockHash hash = block_hash(proof->header);
    const auto block = find_block(call.node, hash);
    if (!block || !call.node.participant().chain().is_on_best_chain(*block)) {
        return fail(ErrorCode::invalid_address_or_key,
                    fmt::format("the block {} of this proof is not on the node's best chain",
                                shown_hash(hash)));
    }
    // The root does not commit to the count, and only the right count makes the positions true.
    call.node.load(*block);
    if (call.node.archive().body(*block).size() != proof->entries.front().proof.count)
        return shown_ids;
    for (const TransactionId& id : ids) shown_ids.emplace_back(shown_hash(id));
    return shown_ids;
}

}  // namespace

std::vector<Method> proof_methods() {
    using enum ParameterType;
    constexpr std::string_view group = "Transactions";
    return {
        {"gettxoutproof",
         group,
         "Returns a proof that transactions are in a block",
         {{"txids", texts, "ids of transactions, all of one block"},
          {"blockhash", hash,
           "hash of that block; needed if the node keeps no index (`bezant node --index`) and "
           "finds no unspent output of these transactions",
           "null"}},
         "The proof in hexadecimal digits: the block's header, and each transaction with its path "
         "to the merkle root.",
         {{ErrorCode::invalid_parameter, "the list is empty, or an id is malformed or repeated"},
          {ErrorCode::invalid_address_or_key,
           "the block was not found, or it lacks one of the transactions"},
          {ErrorCode::miscellaneous,
           "the node has only the header of the block, or the index is not complete yet"}},
         "'[\"00000000000000000000000000000000000000000000000000000000000000ff\"]'",
         get_inclusion_proof},
        {"verifytxoutproof",
         group,
         "Checks a proof that transactions are in a block of the best chain",
         {{"proof", text, "the result of gettxoutproof"}},
         "A list of the transactions' ids, in the order of the block. It is empty if the proof is "
         "wrong.",
         {{ErrorCode::invalid_parameter, "the proof is not in hexadecimal digits"},
          {ErrorCode::miscellaneous,
           "the bytes are not a proof; the message says where reading failed"},
          {ErrorCode::invalid_address_or_key, "the proof's block is not on the best chain"}},
         "01000000ff",
         verify_inclusion_proof},
    };
}

}  // namespace bezant::rpc
