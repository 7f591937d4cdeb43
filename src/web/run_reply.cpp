// SPDX-License-Identifier: Apache-2.0
#include "web/run_reply.hpp"

#include <algorithm>
#include <optional>

#include "core/text/message_reader.hpp"
#include "study/report/run_ledger.hpp"
#include "web/api/target.hpp"
#include "web/calculation.hpp"

namespace bezant::web {

namespace {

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
std::optional<Reply> calculation_reply(const SimulatedRun& run, std::string_view path,
                                       std::string_view body) {
    constexpr std::string_view api = "/api/";
    std::optional<Reply> reply;
    if (!path.starts_with(api)) return reply;
    visit_route<Calculations>(
        path.substr(api.size()), [&]<class Answer, class Request>(Result<Answer> (*calculate)(
                                     const SimulatedRun&, const Request&)) {
            const auto request = checked_message<Request>(json_from_text(body), "the request");
            const auto answer = request ? calculate(run, *request) : unexpected(request.error());
            reply = answer ? Reply{.body = page_text(*answer)} : failure_reply(400, answer.error());
        });
    return reply;
}

}  // namespace

Reply reply_about(const SimulatedRun& run, std::string_view target, std::string_view body) {
    const std::string_view path = path_of(target);
    if (path == "/api/run") return {.body = run.recording().part(seen_in(target))};
    if (path == "/api/settings") return {.body = page_text(run.settings())};
    if (path != "/api/alter" || run.finished() != nullptr)
        if (auto reply = calculation_reply(run, path, body)) return *std::move(reply);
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
    return failure_reply(404, input_error("there is nothing at this path", "open /"));
}

}  // namespace bezant::web
