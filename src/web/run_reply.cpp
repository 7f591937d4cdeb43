// SPDX-License-Identifier: Apache-2.0
#include "web/run_reply.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/hex.hpp"
#include "core/base/result.hpp"
#include "core/text/json.hpp"
#include "study/report/run_ledger.hpp"
#include "web/alteration.hpp"
#include "web/api/json_reader.hpp"
#include "web/api/target.hpp"
#include "web/calculation.hpp"
#include "web/simulated_run.hpp"

namespace bezant::web {

namespace {

/// What the page's `Alteration` says. Blocks and payments have the page's numbers.
struct AlterationRequest {
    std::size_t block = 0;
    std::size_t payment = 0;
    std::size_t output = 0;
    Amount amount;
    Effort effort = Effort::payment;
    std::optional<std::size_t> tip;  ///< the end of the chain; empty: that of the whole run
};

constexpr std::uint64_t count_max = UINT32_MAX;

Effort effort_of(JsonReader& reader) {
    const std::string word = reader.text("effort");
    if (word == "root") return Effort::root;
    if (word == "work") return Effort::work;
    if (word == "miner") return Effort::miner;
    if (word != "payment") reader.fail("effort", "give payment, root, work or miner");
    return Effort::payment;
}

std::size_t number_of(BlockIndex block, const std::vector<BlockIndex>& numbered) {
    return static_cast<std::size_t>(std::ranges::find(numbered, block) - numbered.begin());
}

json::object in_json(const AlteredChain& chain, const std::vector<BlockIndex>& numbered) {
    json::array checks;
    for (const auto& [what, is_made, passed, detail] : chain.checks)
        checks.push_back(json::object{
            {"what", what}, {"isMade", is_made}, {"passed", passed}, {"detail", detail}});
    json::array blocks;
    for (const AlteredChain::Link& link : chain.links) {
        blocks.push_back(json::object{{"block", number_of(link.block, numbered)},
                                      {"hash", to_hex_reversed(link.hash.view())},
                                      {"previous", to_hex_reversed(link.previous.view())},
                                      {"isValid", link.is_valid},
                                      {"why", link.why}});
    }
    return {{"checks", std::move(checks)},
            {"blocks", std::move(blocks)},
            {"conclusion", chain.conclusion}};
}

Result<AlterationRequest> alteration_from_json(std::string_view text) {
    const auto value = json_from_text(text);
    if (!value) return unexpected(value.error());
    JsonReader reader{*value, "the alteration"};
    const AlterationRequest request{
        .block = static_cast<std::size_t>(reader.whole_number("block", count_max)),
        .payment = static_cast<std::size_t>(reader.whole_number("payment", count_max)),
        .output = static_cast<std::size_t>(reader.whole_number("output", count_max)),
        .amount = Amount{reader.whole_number("amount", exact_number_max)},
        .effort = effort_of(reader),
        .tip = reader.has("tip")
                   ? std::optional{static_cast<std::size_t>(reader.whole_number("tip", count_max))}
                   : std::nullopt};
    if (!reader.outcome()) return unexpected(reader.outcome().error());
    return request;
}

/// Alters a block of a finished run, and returns the page's `Altered`.
Result<std::string> alter_in(const SimulatedRun& run, const AlterationRequest& request) {
    const auto refused = [](std::string_view what, std::string_view advice) {
        return unexpected(input_error(std::string{what}, std::string{advice}));
    };
    const Archive& archive = run.world().archive();
    const auto& blocks = run.recorder().blocks();
    const auto& payments = run.recorder().payments();
    if (request.block == 0 || request.block >= blocks.size())
        return refused("there is no such block to alter", "choose a block that was mined");
    const BlockIndex block = blocks[request.block];
    if (request.tip &&
        (*request.tip >= blocks.size() || !run.recorder().was_followed(blocks[*request.tip])))
        return refused("nobody's best chain ended with this tip", "choose a participant's tip");
    const BlockIndex tip = request.tip ? blocks[*request.tip] : run.world().common_tip();
    if (!archive.blocks().is_ancestor(block, tip))
        return refused("this block is not on the best chain", "choose one that is");
    const auto body = archive.body(block);
    const auto found = request.payment < payments.size()
                           ? std::ranges::find(body, payments[request.payment])
                           : body.end();
    if (found == body.end())
        return refused("the block has no such payment", "choose one of its payments");
    if (request.output >= archive.transactions()[*found].transaction.outputs.size())
        return refused("the payment has no such output", "choose one of its outputs");
    const AlteredChain chain = alter(archive, tip,
                                     {.block = block,
                                      .transaction = static_cast<std::size_t>(found - body.begin()),
                                      .output = request.output,
                                      .amount = request.amount,
                                      .effort = request.effort});
    return json_text(in_json(chain, blocks));
}

Reply figure_reply(const SimulatedRun& run, std::string_view target) {
    const auto& charts = run.finished()->charts;
    const auto chart =
        std::ranges::find(charts, parameter_of(target, "name"), &report::Chart::name);
    if (chart == charts.end())
        return failure_reply(404, input_error("this run has no such figure", "choose another one"));
    if (parameter_of(target, "as") == "csv")
        return {.form = Reply::Form::csv, .body = report::chart_csv(*chart)};
    return {.form = Reply::Form::svg, .body = report::svg_file(*chart)};
}

Reply ledger_reply(const SimulatedRun& run) {
    const Bytes bytes = report::ledger_file_of(run.world());
    return {.form = Reply::Form::ledger, .body = {bytes.begin(), bytes.end()}};
}

/// Returns nothing if the path names no calculation.
std::optional<Result<json::object>> calculation(const SimulatedRun& run, std::string_view path,
                                                std::string_view body) {
    if (path == "/api/hash") return hash_by_hand(json_or_null(body));
    if (path == "/api/attempts") return attempts_by_hand(json_or_null(body));
    if (path == "/api/sign") return sign_by_hand(run.world(), json_or_null(body));
    if (path == "/api/verify") return verify_by_hand(run.world(), json_or_null(body));
    if (path == "/api/path") {
        return path_by_hand(run.world().archive(), run.recorder().blocks(),
                            run.recorder().payments(), json_or_null(body));
    }
    return std::nullopt;
}

Reply alteration_reply(const SimulatedRun& run, std::string_view body) {
    const auto request = alteration_from_json(body);
    if (!request) return failure_reply(400, request.error());
    auto altered = alter_in(run, *request);
    if (!altered) return failure_reply(400, altered.error());
    return {.body = *std::move(altered)};
}

}  // namespace

Reply reply_about(const SimulatedRun& run, std::string_view target, std::string_view body) {
    const std::string_view path = path_of(target);
    if (path == "/api/run") return {.body = run.recording().part(seen_in(target))};
    if (path == "/api/settings") return {.body = json_text(run.settings())};
    if (const auto calculated = calculation(run, path, body)) {
        if (!*calculated) return failure_reply(400, calculated->error());
        return {.body = json_text(**calculated)};
    }
    if (!run.recording().has_ended())
        return failure_reply(409, input_error("this run is not over", "wait until it is"));
    if (run.finished() == nullptr)
        return failure_reply(409, input_error("this run broke off", "choose another one"));
    if (path == "/api/figure") return figure_reply(run, target);
    if (path == "/api/report") return {.form = Reply::Form::report, .body = run.report()};
    if (path == "/api/ledger") return ledger_reply(run);
    if (path == "/api/scenario") {
        if (run.source().unsaved) return failure_reply(400, *run.source().unsaved);
        return {.form = Reply::Form::scenario, .body = run.source().scenario};
    }
    if (path == "/api/alter") return alteration_reply(run, body);
    return failure_reply(404, input_error("there is nothing at this path", "open /"));
}

}  // namespace bezant::web
