// SPDX-License-Identifier: Apache-2.0
// Work for mining programs: getblocktemplate (BIP 22 and 23) and getwork.
#include <fmt/format.h>

#include <algorithm>
#include <boost/json.hpp>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "core/base/hex.hpp"
#include "core/text/json.hpp"
#include "node/rpc/json/ledger_json.hpp"
#include "node/rpc/limits.hpp"
#include "node/rpc/methods/groups.hpp"
#include "node/rpc/template_source.hpp"
#include "node/stratum/block_verdict.hpp"

namespace bezant::rpc {

namespace {

/// The name by which a program says that it knows Bezant's rule for merkle trees: a last node
/// without a partner moves up unchanged.
constexpr std::string_view promotion_rule = "merkle-promotion";

/// The rule of BIP 145. A program that names it takes `txid` for the leaf of the merkle tree, and
/// changes the coinbase if `hash` differs from it.
constexpr std::string_view witness_rule = "segwit";

/// What `txid` of a transaction in a template is.
enum class TemplateId : std::uint8_t {
    transaction,  ///< its id, by which payments refer to it
    leaf,         ///< its leaf in the merkle tree, as `hash` always is
};

json::object transaction_of_template(const Transaction& transaction, TemplateId txid,
                                     json::array depends, std::int64_t fee) {
    const std::string leaf = shown_hash(full_transaction_id(transaction));
    return {{"data", transaction_in_hex(transaction)},
            {"txid", txid == TemplateId::leaf ? leaf : shown_hash(transaction_id(transaction))},
            {"hash", leaf},
            {"depends", std::move(depends)},
            {"fee", fee}};
}

/// The payments of the block. Each has in `depends` the positions, counted from 1, of the earlier
/// ones whose coins it spends.
json::array template_payments(const TemplateSource::Template& block, TemplateId txid) {
    const std::vector<Transaction>& transactions = block.issued.work->block().transactions;
    std::map<TransactionId, std::size_t> positions;
    json::array list;
    for (std::size_t i = 1; i < transactions.size(); ++i) {
        json::array depends;
        for (const Input& input : transactions[i].inputs) {
            const auto found = positions.find(input.previous.transaction);
            if (found != positions.end()) depends.emplace_back(found->second);
        }
        const TemplateSource::Payment& payment = block.payments[i - 1];
        positions[payment.id] = i;
        list.emplace_back(transaction_of_template(transactions[i], txid, std::move(depends),
                                                  static_cast<std::int64_t>(payment.fee.value)));
    }
    return list;
}

/// The coinbase. Its `fee` is the negative sum of all fees that it collects (BIP 22).
json::object coinbase_in_json(const TemplateSource::Template& block,
                              const stratum::Extranonce& extranonce, TemplateId txid) {
    std::int64_t fees = 0;
    for (const TemplateSource::Payment& payment : block.payments)
        fees += static_cast<std::int64_t>(payment.fee.value);
    json::object coinbase =
        transaction_of_template(block.issued.work->coinbase_with(extranonce), txid, {}, -fees);
    coinbase["required"] = true;
    return coinbase;
}

std::uint64_t coinbase_value(const Block& block) {
    std::uint64_t value = 0;
    for (const Output& output : block.transactions.front().outputs) value += output.amount.value;
    return value;
}

json::array rules_of(const TemplateSource::Template& block) {
    const std::size_t count = block.issued.work->block().transactions.size();
    const bool is_full = (count & (count - 1)) == 0;
    return is_full ? json::array{} : json::array{fmt::format("!{}", promotion_rule)};
}

/// The template in the format of BIP 22, 23 and 145, with this extranonce in its coinbase.
json::object template_in_json(const TemplateSource::Template& block,
                              const stratum::Extranonce& extranonce, TemplateId txid,
                              const Parameters& parameters) {
    const stratum::BlockWork& work = *block.issued.work;
    const BlockHeader& header = work.block().header;
    return {{"version", header.version},
            {"rules", rules_of(block)},
            {"vbavailable", json::object{}},
            {"vbrequired", 0},
            {"previousblockhash", shown_hash(header.previous)},
            {"transactions", template_payments(block, txid)},
            {"coinbaseaux", json::object{}},
            {"coinbasetxn", coinbase_in_json(block, extranonce, txid)},
            {"coinbasevalue", coinbase_value(work.block())},
            {"longpollid", shown_hash(header.previous) + std::to_string(block.issued.number)},
            {"target", shown_number(work.target())},
            {"mintime", work.time_min()},
            {"mutable", json::array{"time"}},
            {"noncerange", "00000000ffffffff"},
            {"sizelimit", parameters.block_bytes_max},
            {"curtime", header.time},
            {"bits", shown_bits(header.target)},
            {"height", work.block().transactions.front().lock_height.value}};
}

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
