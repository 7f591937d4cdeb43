// SPDX-License-Identifier: Apache-2.0
// Work for mining programs: getblocktemplate (BIP 22 and 23) and getwork.
#include <algorithm>

#include "core/base/hex.hpp"
#include "node/rpc/json/ledger_json.hpp"
#include "node/rpc/json/template_json.hpp"
#include "node/rpc/limits.hpp"
#include "node/rpc/methods/groups.hpp"
#include "node/stratum/block_verdict.hpp"

namespace bezant::rpc {

namespace {

using boost::asio::awaitable;

std::string text_member(const json::object& object, std::string_view name,
                        std::string_view fallback) {
    const json::value* value = object.if_contains(name);
    if (value == nullptr || !value->is_string()) return std::string{fallback};
    return std::string{value->get_string()};
}

/// Whether the calling program says that it knows this rule.
bool knows_rule(const json::object& request, std::string_view rule) {
    const json::value* rules = request.if_contains("rules");
    return rules != nullptr && std::ranges::count(items_of(*rules), json::value(rule)) > 0;
}

/// Whether the template with this id builds on the current tip. The id begins with the hash of the
/// template's parent.
bool is_on_tip(const Call& call, const std::string& long_poll_id) {
    const BlockIndex tip = call.node.participant().chain().tip();
    return long_poll_id.starts_with(shown_hash(call.node.archive().blocks()[tip].hash));
}

const ErrorCase is_behind{ErrorCode::catching_up,
                          "the node is catching up, or its chain is ahead of its clock"};

Answer no_work_yet(const Call& call) {
    if (call.node.role() == node::NodeRole::newcomer)
        return fail(is_behind.code,
                    "the node has not joined its network yet; see getblockchaininfo");
    if (!call.node.participant().is_catching_up())
        return fail(is_behind.code,
                    "the next block would be ahead of the clock; see getblockchaininfo, or try "
                    "again later");
    return fail(is_behind.code,
                "the node is catching up, so a block on its tip would be stale; try again later");
}

awaitable<Answer> get_block_template(const Call& call) {
    const json::object& request = call.arguments.object(0);
    if (text_member(request, "mode", "template") != "template") {
        co_return fail(ErrorCode::invalid_parameter,
                       "parameter 'template_request': the only mode is \"template\"; submitblock "
                       "checks blocks");
    }
    if (is_on_tip(call, text_member(request, "longpollid", "none"))) {
        const bool is_open = co_await call.watch.wait_for_tip(
            template_age_max(long_poll_max, call.node.archive().parameters()), call.caller);
        if (!is_open) co_return fail(ErrorCode::miscellaneous, ended_wait);
    }
    if (call.node.withholds_work()) co_return no_work_yet(call);
    WorkSources& mining = call.mining;
    TemplateSource& source =
        knows_rule(request, promotion_rule) ? mining.all_payments : mining.full_trees;
    const auto txid =
        knows_rule(request, witness_rule) ? TemplateId::leaf : TemplateId::transaction;
    const auto extranonce =
        numbered_extranonce(stratum::WorkProtocol::block_template, ++mining.templates_issued);
    co_return template_in_json(source.current(), extranonce, txid,
                               call.node.archive().parameters());
}

json::object issue_work(const Call& call) {
    const auto given = call.mining.getworks.issue();
    return {{"data", to_hex(stratum::getwork_data(given.header))},
            {"target", to_hex(given.target.to_little_endian())}};
}

/// Submits the block that belongs to this header. The answer is true if it became the tip.
Answer take_work(const Call& call, const std::string& digits) {
    const auto bytes = from_hex(digits);
    const auto header = bytes ? stratum::header_in_getwork_data(*bytes) : std::nullopt;
    if (!header) {
        return fail(
            ErrorCode::invalid_parameter,
            "parameter 'data': expected 256 hexadecimal digits, in the form that getwork returns");
    }
    auto block = call.mining.getworks.find(*header);
    if (!block) return json::value(false);
    const auto verdict = stratum::submit(call.node, *std::move(block));
    if (verdict.rejection) call.afterwards.warning = to_text(*verdict.rejection);
    return json::value(verdict.kind == stratum::BlockVerdict::Kind::accepted);
}

Answer get_work(const Call& call) {
    call.afterwards.headers.emplace_back("X-Long-Polling", long_poll_path);
    if (call.arguments.has(0)) return take_work(call, call.arguments.text(0));
    if (call.node.withholds_work()) return no_work_yet(call);
    return issue_work(call);
}

}  // namespace

std::vector<Method> work_methods() {
    using enum ParameterType;
    constexpr std::string_view group = "Mining";
    return {
        {"getblocktemplate",
         group,
         "Returns a block to mine, as described in BIP 22, 23 and 145",
         {{"template_request", object,
           "may have `longpollid` (of an earlier answer: wait until the tip changes, for a minute "
           "at most) and `rules` (an array: if `merkle-promotion` is in it, the block contains all "
           "payments; if `segwit` is in it, `txid` is what `hash` is)",
           "{}"}},
         "An object: `version`, `previousblockhash`, `transactions` (each has `data`, `txid`, "
         "`hash`, `depends`, and `fee` in units of 0.00000001 BZT; `hash` is its leaf in the "
         "merkle tree, the double SHA-256 of `data`), `coinbasetxn` (has the same "
         "members; this node has signed it, so only its extranonce may be changed), "
         "`coinbasevalue`, `longpollid`, `target`, `mintime`, `mutable`, `noncerange`, `sizelimit` "
         "(bytes), `curtime`, `bits`, `height`. Unless the caller knows the rule "
         "`merkle-promotion`, the number of transactions is a power of two, so that Bitcoin's "
         "algorithm computes the right merkle root.",
         {{ErrorCode::invalid_parameter, "the mode is not `template`"}, is_behind},
         "",
         get_block_template},
        {"getwork",
         group,
         "Returns a header to mine, or submits a mined one",
         {{"data", text,
           "a mined header, in the form in which getwork returned it; without it, a new header is "
           "returned",
           "null"}},
         "Without `data` an object: `data` (128 bytes: the header with the padding of SHA-256, "
         "each group of four bytes reversed) and `target` (least significant byte first), both in "
         "hexadecimal digits. With `data`: true if the block became the tip, otherwise false; only "
         "a header that was given out for the current tip can succeed. The HTTP header "
         "`X-Long-Polling` of the answer names the path `/longpoll`, where the same call waits "
         "until the tip changes, for a minute at most.",
         {{ErrorCode::invalid_parameter, "`data` does not have 256 hexadecimal digits"}, is_behind},
         "",
         get_work},
    };
}

}  // namespace bezant::rpc
