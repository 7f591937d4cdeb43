// SPDX-License-Identifier: Apache-2.0
#include "live/nodes_site.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "view/choice.hpp"
#include "page/page_file.hpp"
#include "view/site.hpp"
#include "view/target.hpp"
#include "view/start_json.hpp"

namespace bezant::live {

namespace {

constexpr std::uint64_t only_run = 1;

Result<void> check_payment(const sim::Action& action, std::uint32_t participants) {
    if (action.kind != sim::ActionKind::pay)
        return unexpected(input_error("real nodes mine by themselves", "pay, and they will"));
    if (action.participant >= participants || action.payee >= participants)
        return unexpected(input_error("there is no such participant",
                                  fmt::format("choose one from 0 to {}", participants - 1)));
    if (action.amount == Amount{})
        return unexpected(input_error("the amount is zero", "pay more than nothing"));
    return {};
}

}  // namespace

std::optional<server::HttpResponse> NodesSite::refuse(const server::RequestHead& head) const {
    return view::refuse_strangers(head);
}

boost::asio::awaitable<server::HttpResponse> NodesSite::answer(const server::RequestHead& head,
                                                               std::string_view body) {
    if (head.method == "GET") co_return read(head.target);
    if (view::path_of(head.target) == "/api/run") co_return act(body);
    co_return view::failure_response(404, input_error("real nodes cannot do that", "use a simulation"));
}

server::HttpResponse NodesSite::read(std::string_view target) const {
    const std::string_view path = view::path_of(target);
    if (auto file = page::page_file(path)) return *std::move(file);
    if (path == "/api/start") {
        const view::Choice choice{
            .scenario = nodes_.scenario, .settings = {}, .faults = {}, .actions = {}};
        return view::json_response(view::start_in_json(choice, view::WorldKind::nodes));
    }
    if (path != "/api/run")
        return view::failure_response(404, input_error("there is nothing at this path", "open /"));
    if (view::number_of(target, "run") != 1)
        return view::failure_response(404, input_error("real nodes have only run 1", "reload the page"));
    return view::json_response(nodes_.recording->part(view::seen_in(target)));
}

server::HttpResponse NodesSite::act(std::string_view text) const {
    const auto choice = view::choice_from_json(text);
    if (!choice) return view::failure_response(400, choice.error());
    if (!choice->faults.empty())
        return view::failure_response(
            400, input_error("real nodes cannot be crashed or cut off from here", "use a simulation"));
    for (const sim::Action& action : choice->actions)
        if (auto checked = check_payment(action, nodes_.participants); !checked)
            return view::failure_response(400, checked.error());
    std::ranges::for_each(choice->actions, nodes_.pay);
    return view::run_response(only_run);
}

}  // namespace bezant::live
