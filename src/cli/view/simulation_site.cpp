// SPDX-License-Identifier: Apache-2.0
#include "cli/view/simulation_site.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "cli/view/site.hpp"
#include "core/text/message_reader.hpp"
#include "system/http/page_file.hpp"
#include "web/api/target.hpp"
#include "web/messages/choice.hpp"
#include "web/start_json.hpp"

namespace bezant::cli {

namespace {

/// A page needs three: the run that it shows, its control, and a sweep over seeds.
constexpr std::size_t runs_max = 8;
/// Runs that are being built. They replace no other run, since they may be refused.
constexpr std::size_t builds_max = 4;

system::HttpResponse nothing_there() {
    return failure_response(404, input_error("there is nothing at this path", "open /"));
}

system::HttpResponse run_is_gone() {
    return failure_response(404, input_error("this run is no longer kept", "reload the page"));
}

Result<std::uint64_t> run_named_in(std::string_view body) {
    const auto request = checked_message<web::page::Started>(json_from_text(body), "the request");
    if (!request) return unexpected(request.error());
    return request->value;
}

system::HttpResponse response_of(web::Reply reply) {
    system::HttpResponse response = json_response(std::move(reply.body));
    response.status = reply.status;
    response.content_type = web::content_type_of(reply.form);
    if (reply.form == web::Reply::Form::report)
        response.more_headers.emplace_back("Content-Disposition",
                                           "attachment; filename=\"report.html\"");
    return response;
}

}  // namespace

SimulationSite::SimulationSite(web::Choice first, RunOrder order)
    : first_(std::move(first)), order_(std::move(order)) {}

std::optional<system::HttpResponse> SimulationSite::refuse(const system::RequestHead& head) const {
    const std::string_view host = head.host.value_or("");
    if (!proxy_name_ending_.empty() && host.substr(0, host.find(':')).ends_with(proxy_name_ending_))
        return refuse_strangers({.method = head.method, .target = {}, .host = "localhost"});
    return refuse_strangers(head);
}

boost::asio::awaitable<system::HttpResponse> SimulationSite::answer(const system::RequestHead& head,
                                                                    std::string_view body) {
    const std::string_view path = web::path_of(head.target);
    const std::uint64_t run = web::number_of(head.target, "run");
    const std::uint64_t page = web::number_of(head.target, "page");
    if (head.method == "GET") {
        if (auto file = system::page_file(path, framing_)) co_return *std::move(file);
        if (path == "/api/start")
            co_return json_response(web::start_in_json(first_, web::WorldKind::simulation));
        if (path.starts_with("/api/")) co_return co_await ask_run(run, head.target, body);
    } else if (path == "/api/run") {
        co_return co_await start_run(body, page);
    } else if (path == "/api/cancel") {
        cancel(run);
        if (page != 0) cancel_runs_of(page);
        co_return json_response("{}");
    } else if (path.starts_with("/api/")) {
        const auto named = run_named_in(body);
        if (!named) co_return failure_response(400, named.error());
        co_return co_await ask_run(*named, path, body);
    }
    co_return nothing_there();
}

void SimulationSite::close() {
    while (!runs_.empty()) cancel(runs_.begin()->first);
}

boost::asio::awaitable<system::HttpResponse> SimulationSite::start_run(std::string_view text,
                                                                       std::uint64_t page) {
    keep_newest(builds_max - 1, false);
    const std::uint64_t number = ++last_run_;
    runs_.emplace(number, Kept{.process = std::make_shared<RunProcess>(order_), .page = page});
    system::HttpResponse built = co_await ask_run(number, "/api/run", text);
    if (built.status != 200) {
        cancel(number);
        co_return built;
    }
    keep_newest(runs_max - 1, true);
    if (const auto found = runs_.find(number); found != runs_.end()) found->second.is_built = true;
    co_return run_response(number);
}

boost::asio::awaitable<system::HttpResponse> SimulationSite::ask_run(std::uint64_t number,
                                                                     std::string_view target,
                                                                     std::string_view body) {
    const auto found = runs_.find(number);
    if (found == runs_.end()) co_return run_is_gone();
    found->second.last_request = ++requests_;
    const std::shared_ptr<RunProcess> run = found->second.process;
    web::Reply reply = co_await run->ask(target, body);
    co_return response_of(std::move(reply));
}

void SimulationSite::cancel(std::uint64_t number) {
    const auto found = runs_.find(number);
    if (found == runs_.end()) return;
    found->second.process->cancel();
    runs_.erase(found);
}

void SimulationSite::cancel_runs_of(std::uint64_t page) {
    std::vector<std::uint64_t> numbers;
    for (const auto& [number, run] : runs_)
        if (run.page == page) numbers.push_back(number);
    for (const std::uint64_t number : numbers) cancel(number);
}

void SimulationSite::keep_newest(std::size_t count, bool are_built) {
    std::vector<std::uint64_t> numbers;
    for (const auto& [number, run] : runs_)
        if (run.is_built == are_built) numbers.push_back(number);
    std::ranges::sort(numbers, {},
                      [&](std::uint64_t number) { return runs_.at(number).last_request; });
    for (std::size_t i = 0; i + count < numbers.size(); ++i) cancel(numbers[i]);
}

}  // namespace bezant::cli
