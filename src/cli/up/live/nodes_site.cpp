// SPDX-License-Identifier: Apache-2.0
#include "cli/up/live/nodes_site.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "cli/view/site.hpp"
#include "system/http/access.hpp"
#include "system/http/page_file.hpp"
#include "web/api/target.hpp"
#include "web/choice.hpp"
#include "web/start_json.hpp"

namespace bezant::live {

namespace {

constexpr std::uint64_t only_run = 1;

Result<void> check_payment(const sim::Action& action, std::uint32_t participants) {
    if (action.kind == sim::ActionKind::mine)
        return unexpected(input_error("real nodes mine by themselves", "pay, and they will"));
    if (action.kind != sim::ActionKind::pay)
        return unexpected(input_error("real nodes pay only by their wallets", "use \"pay\""));
    if (action.participant >= participants || action.payee >= participants)
        return unexpected(input_error("there is no such participant",
                                      fmt::format("choose one from 0 to {}", participants - 1)));
    if (action.amount == Amount{})
        return unexpected(input_error("the amount is zero", "pay more than nothing"));
    return {};
}

}  // namespace

std::optional<system::HttpResponse> NodesSite::refuse(const system::RequestHead& head) const {
    return cli::refuse_strangers(head);
}

boost::asio::awaitable<system::HttpResponse> NodesSite::answer(const system::RequestHead& head,
                                                               std::string_view body) {
    const std::string secret = "/" + nodes_.secret_path;
    const bool has_secret =
        system::equal_in_constant_time(head.target.substr(0, secret.size()), secret);
    const std::string_view target = head.target.substr(has_secret ? secret.size() - 1 : 0);
    if (head.method == "GET") co_return read(target);
    if (!has_secret) {
        co_return cli::failure_response(403,
                                        input_error("this address only shows the nodes",
                                                    "open the one that 'bezant up' has printed"));
    }
    if (web::path_of(target) == "/api/run") co_return act(body);
    co_return cli::failure_response(404,
                                    input_error("real nodes cannot do that", "use a simulation"));
}

system::HttpResponse NodesSite::read(std::string_view target) const {
    const std::string_view path = web::path_of(target);
    if (auto file = system::page_file(path)) return *std::move(file);
    if (path == "/api/start") {
        const web::Choice choice{.scenario = nodes_.scenario};
        return cli::json_response(web::start_in_json(choice, web::WorldKind::nodes));
    }
    if (path != "/api/run")
        return cli::failure_response(404, input_error("there is nothing at this path", "open /"));
    if (web::number_of(target, "run") != 1)
        return cli::failure_response(404,
                                     input_error("real nodes have only run 1", "reload the page"));
    return cli::json_response(nodes_.recording->part(web::seen_in(target)));
}

system::HttpResponse NodesSite::act(std::string_view text) const {
    const auto choice = web::choice_from_json(text);
    if (!choice) return cli::failure_response(400, choice.error());
    for (const auto& order : choice->orders) {
        const auto* action = std::get_if<sim::Action>(&order);
        if (action == nullptr)
            return cli::failure_response(
                400, input_error("real nodes cannot be crashed or cut off from here",
                                 "use a simulation"));
        if (auto checked = check_payment(*action, nodes_.participants); !checked)
            return cli::failure_response(400, checked.error());
    }
    for (const auto& order : choice->orders) nodes_.pay(std::get<sim::Action>(order));
    return cli::run_response(only_run);
}

}  // namespace bezant::live
