// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <boost/json.hpp>

#include "core/base/hex.hpp"
#include "core/ledger/address.hpp"
#include "core/ledger/codec.hpp"
#include "core/rules/reading.hpp"
#include "node/rpc/json/ledger_json.hpp"
#include "node/rpc/limits.hpp"
#include "node/rpc/methods/groups.hpp"
#include "node/stratum/block_search.hpp"
#include "node/stratum/block_verdict.hpp"

namespace bezant::rpc {

namespace {

using boost::asio::awaitable;
using stratum::BlockSearch;
using stratum::BlockVerdict;

/// How many nonces are tried for a block if the caller sets no limit. It is bitcoind's default.
constexpr std::uint64_t tries_per_block = 1'000'000;

/// Searches until it finds a block. Returns nothing if all tries are used up, the node stops, or
/// the caller has hung up.
awaitable<std::optional<Block>> search_block(const Call& call, BlockSearch& search) {
    while (!search.is_exhausted()) {
        std::optional<Block> found = search.step();
        const bool is_open = co_await call.watch.yield();
        if (!is_open) co_return std::nullopt;
        if (found || (call.caller != nullptr && call.caller->has_hung_up())) co_return found;
    }
    co_return std::nullopt;
}

/// Tells the caller why there are fewer blocks.
void warn_of_missing_blocks(const Call& call, std::size_t found, std::uint32_t count) {
    call.afterwards.warning = fmt::format(
        "found {} of {} blocks within the allowed nonces; a larger 'maxtries' allows "
        "more",
        found, count);
}

awaitable<Answer> generate(const Call& call, std::uint32_t count, BlockSearch search) {
    json::array hashes;
    while (hashes.size() < count) {
        if (!call.arguments.has(2)) search.renew_tries(tries_per_block);
        std::optional<Block> found = co_await search_block(call, search);
        if (!found) break;
        const BlockHash hash = block_hash(found->header);
        const BlockVerdict verdict = stratum::submit(call.node, *std::move(found));
        if (verdict.rejection)
            co_return fail(ErrorCode::verify_rejected, to_text(*verdict.rejection));
        if (verdict.kind == BlockVerdict::Kind::accepted) hashes.emplace_back(shown_hash(hash));
    }
    if (hashes.size() < count) warn_of_missing_blocks(call, hashes.size(), count);
    co_return hashes;
}

awaitable<Answer> generate_to_address(const Call& call) {
    const std::uint32_t count = call.arguments.number(0);
    if (count > generated_blocks_max) {
        co_return fail(ErrorCode::invalid_parameter,
                       fmt::format("parameter 'nblocks': got {}, expected at most {}", count,
                                   generated_blocks_max));
    }
    const auto owner =
        owner_of_address(call.arguments.text(1), call.node.archive().parameters().address_prefix);
    if (!owner) co_return fail(ErrorCode::invalid_address_or_key, owner.error().text);
    // A script may call before the node's first connection stands.
    for (int waits = 0; call.node.role() == node::NodeRole::newcomer; ++waits) {
        const bool is_open = co_await call.watch.wait_for_tip(milliseconds(50));
        if (!is_open || waits == 100)
            co_return fail(ErrorCode::catching_up,
                           "the node has not joined its network yet; see getblockchaininfo");
    }
    const std::uint64_t tries = call.arguments.has(2) ? call.arguments.number(2) : tries_per_block;
    co_return co_await generate(call, count, BlockSearch{call.node, *owner, tries});
}

/// The reason for a rejection as BIP 22 names it, for programs that know these names.
std::string_view bip22_reason(Reason reason) {
    switch (reason) {
        case Reason::insufficient_work:
            return "high-hash";
        case Reason::unknown_block_version:
            return "bad-version";
        case Reason::malformed_target:
        case Reason::wrong_target:
            return "bad-diffbits";
        case Reason::unknown_parent:
        case Reason::invalid_parent:
            return "bad-prevblk";
        case Reason::time_too_early:
            return "time-too-old";
        case Reason::time_too_late:
            return "time-too-new";
        case Reason::merkle_root_mismatch:
            return "bad-txnmrklroot";
        case Reason::missing_coinbase:
            return "bad-cb-flag";
        default:
            return "rejected";
    }
}

json::value bip22_verdict(const BlockVerdict& verdict) {
    switch (verdict.kind) {
        case BlockVerdict::Kind::accepted:
            return nullptr;
        case BlockVerdict::Kind::stale:
            return "inconclusive";
        case BlockVerdict::Kind::duplicate:
            return "duplicate";
        case BlockVerdict::Kind::refused:
            break;
    }
    return json::value(bip22_reason(verdict.rejection->reason));
}

Answer submit_block(const Call& call) {
    const auto bytes = from_hex(call.arguments.text(0));
    if (!bytes) {
        return fail(ErrorCode::deserialization_error,
                    "parameter 'hexdata': expected the bytes of a block in hexadecimal digits, two "
                    "for each byte");
    }
    auto block = read_block(*bytes);
    if (!block) {
        return fail(ErrorCode::deserialization_error,
                    "parameter 'hexdata': " + to_text(block.error()));
    }
    const BlockVerdict verdict = stratum::submit(call.node, *std::move(block));
    if (verdict.rejection) call.afterwards.warn(to_text(*verdict.rejection));
    return bip22_verdict(verdict);
}

}  // namespace

std::vector<Method> block_making_methods() {
    using enum ParameterType;
    constexpr std::string_view group = "Mining";
    return {
        {"generatetoaddress",
         group,
         "Mines blocks immediately, as fast as this processor can",
         {{"nblocks", number, "number of blocks"},
          {"address", text, "the address that the blocks pay"},
          {"maxtries", number,
           "how many nonces to try at most, for all blocks together; without it, a million for "
           "each block",
           "null"}},
         "A list of the blocks' hashes. It is shorter than `nblocks` if not all were found; then "
         "a warning says so. The node does "
         "its other work meanwhile.",
         {{ErrorCode::invalid_parameter, "`nblocks` is above 10000"},
          {ErrorCode::catching_up, "the node is a [newcomer](node-reference.md#mined-networks)"},
          {ErrorCode::invalid_address_or_key, "`address` is not an address of this network"},
          {ErrorCode::verify_rejected,
           "a block breaks a rule: after many blocks in a short time, the next one's time is too "
           "far in the future"}},
         "1 tbzt1qlmyyr3tjn5fypl76yarwu7ncc9htu0dj3k9ctnrs206fl3uk4cxst33p28",
         generate_to_address},
        {"submitblock",
         group,
         "Submits a block that was mined elsewhere",
         {{"hexdata", text, "the bytes of the block in hexadecimal digits"},
          without_effect("parameters", object, "{}")},
         "Null if the block is now on the best chain. Otherwise a string, as in BIP 22: "
         "`duplicate` (the node had the block already), `inconclusive` (valid, but a block seen "
         "before has as much work), or the reason for the rejection: `high-hash`, `bad-diffbits`, "
         "`bad-prevblk`, `bad-txnmrklroot`, `bad-cb-flag`, `bad-version`, `time-too-old`, "
         "`time-too-new`, `rejected`. A warning names the broken rule.",
         {{ErrorCode::deserialization_error,
           "the bytes are not a block; the message says where reading failed"}},
         "00",
         submit_block},
    };
}

}  // namespace bezant::rpc
