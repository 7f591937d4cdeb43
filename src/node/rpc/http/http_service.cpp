// SPDX-License-Identifier: Apache-2.0
#include "node/rpc/http/http_service.hpp"
#include "node/rpc/json/ledger_json.hpp"

#include <algorithm>
#include <boost/beast/websocket/rfc6455.hpp>

#include "core/text/json.hpp"
#include "node/rpc/http/event_session.hpp"
#include "node/rpc/http/metrics.hpp"
#include "node/rpc/http/rest.hpp"
#include "node/rpc/json/page_json.hpp"
#include "system/http/access.hpp"
#include "system/http/page_file.hpp"

namespace bezant::rpc {

namespace {

constexpr std::string_view json_type = "application/json";
constexpr std::string_view start_path = "/api/start";
/// What a program asks that only gets the path for long polling.
constexpr std::string_view getwork_request = R"({"method":"getwork","params":[],"id":0})";

HttpResponse refusal(unsigned status, std::string_view why) {
    return {.status = status, .body = std::string{why} + "\n"};
}

/// The page chooses its advice by the header (page/src/explorer/node.ts).
HttpResponse refusal(const RestError& error) {
    HttpResponse response = refusal(error.status, error.message);
    if (error.needs_index) response.more_headers.emplace_back("Bezant-Needs", "index");
    return response;
}

HttpResponse response_with(const json::value& body) {
    return {.content_type = json_type, .body = json_text(body) + "\n"};
}

HttpResponse start_of(const node::RunningNode& node) {
    return response_with(
        page_json(NodeStart{{}, node.about().version, node.archive().parameters().name}));
}

HttpResponse wrong_method(std::string_view allowed) {
    HttpResponse response = refusal(405, "this path does not allow this method");
    response.allow = allowed;
    return response;
}

bool has_arguments(const json::value& call) {
    const json::value& params = member_of(call, "params");
    if (const auto* list = array_in(params)) return !list->empty();
    if (const auto* named = params.if_object()) return !named->empty();
    return !params.is_null();
}

/// Whether this is a call of getwork without a solution. A solution must not wait.
bool asks_for_work(std::string_view request) {
    const auto call = json_from_text(request, json_depth_max);
    return call && text_in(*call, "method") == "getwork" && !has_arguments(*call);
}

/// The path of a request. Browsers and monitoring programs may add a query, which counts only for
/// REST.
std::string_view path_of(std::string_view target) {
    const std::string_view path = target.substr(0, target.find('?'));
    return path.starts_with("/rest/") ? target : path;
}

bool is_read_only(std::string_view target) {
    return target == "/metrics" || target == "/health" || target == start_path ||
           target.starts_with("/rest/") || (target != "/" && system::page_file(target));
}

}  // namespace

HttpService::HttpService(node::RunningNode& node, const AccessRules& access,
                         const stratum::WorkerBook* workers, const EventLimits& events,
                         const ServedWallets* wallets)
    : node_(node),
      hosts_(access.hosts),
      authorization_(system::basic_authorization(access.cookie)),
      users_(access.users),
      workers_(workers),
      wallets_(wallets),
      event_limits_(events),
      dispatcher_(node, statistics_, workers, wallets),
      feed_(std::make_shared<EventFeed>(node)),
      traffic_(node, statistics_) {}

void HttpService::close() {
    traffic_.detach();
    feed_->detach();
    dispatcher_.close();
}

bool HttpService::is_upgrade(const system::UpgradeRequest& request) const {
    return path_of(request.target()) == events_path && boost::beast::websocket::is_upgrade(request);
}

boost::asio::awaitable<void> HttpService::upgrade(
    boost::beast::tcp_stream stream, system::UpgradeRequest request,
    std::shared_ptr<system::Connections> connections) {
    EventSource source{.feed = feed_,
                       .connections = std::move(connections),
                       .events_waiting_max = event_limits_.waiting_max,
                       .events_behind_max = event_limits_.behind_max};
    co_await serve_events(std::move(stream), std::move(request), std::move(source));
}

bool HttpService::is_authorized(const RequestHead& head) const {
    if (!head.authorization) return false;
    if (system::equal_in_constant_time(*head.authorization, authorization_)) return true;
    const auto named = system::user_and_password_in(*head.authorization);
    return named && std::ranges::any_of(
                        users_, [&](const RpcUser& known) { return is_named_by(known, *named); });
}

bool HttpService::may_be_guess(const RequestHead& head) const {
    return head.authorization &&
           !system::equal_in_constant_time(*head.authorization, authorization_);
}

/// The refusal of a request that a web page may have made its reader's browser send.
std::optional<HttpResponse> HttpService::refuse_page(const RequestHead& head) const {
    if (!head.host && !head.is_http_1_0) return refusal(400, "the Host header is missing");
    if (head.host && !system::is_trusted_host(*head.host, hosts_)) {
        return refusal(403,
                       "this node does not answer to the name in the Host header; start it with "
                       "--rpc-host NAME");
    }
    if (head.origin && !system::is_own_origin(*head.origin, head.host.value_or("")))
        return refusal(403, "web pages of other origins may not call this node");
    return std::nullopt;
}

std::optional<HttpResponse> HttpService::refuse(const RequestHead& head) const {
    if (auto refused = refuse_page(head)) return refused;
    const std::string_view path = path_of(head.target);
    if (path == "/" && head.method == "GET") return std::nullopt;
    if (is_read_only(path))
        return head.method == "GET" ? std::nullopt : std::optional{wrong_method("GET")};
    if (path != "/" && path != events_path && path != long_poll_path)
        return refusal(404, "there is nothing at this path");
    if (path == events_path && head.method != "GET") return wrong_method("GET");
    if (path == "/" && head.method != "POST") return wrong_method("GET, POST");
    if (path == long_poll_path && head.method != "GET" && head.method != "POST")
        return wrong_method("GET, POST");
    if (is_authorized(head)) return std::nullopt;
    HttpResponse response =
        refusal(401, "the node's cookie, or a user's name and password, is missing or wrong");
    response.asks_for_authorization = true;
    return response;
}

boost::asio::awaitable<HttpResponse> HttpService::answer(const RequestHead& head,
                                                         std::string_view body) {
    const std::string_view path = path_of(head.target);
    const bool is_long_poll = path == long_poll_path;
    if (!is_long_poll && (path != "/" || head.method != "POST")) co_return read(path);
    Caller& caller = callers_[&head] = {};
    auto answering = is_long_poll ? answer_long_poll(body, caller) : answer_call(body, caller);
    HttpResponse response = co_await std::move(answering);
    callers_.erase(&head);
    co_return response;
}

void HttpService::hung_up(const RequestHead& head) {
    if (const auto found = callers_.find(&head); found != callers_.end()) found->second.hang_up();
}

HttpResponse HttpService::read(std::string_view target) const {
    if (target == events_path) return refusal(426, "events are sent only over a WebSocket");
    if (auto file = system::page_file(target)) return *std::move(file);
    if (target == start_path) return start_of(node_);
    if (target == "/health") {
        const node::NodeStatus status = node_.status();
        return response_with({{"status", "ok"},
                              {"state", to_text(status.state)},
                              {"advice", status.advice},
                              {"conditions", conditions_in_json(node_)}});
    }
    if (target == "/metrics")
        return {.content_type = "text/plain; version=0.0.4; charset=utf-8",
                .body = metrics_text(node_, statistics_, workers_, wallets_)};
    auto found = answer_rest(node_, target);
    if (!found) return refusal(found.error());
    return {.content_type = found->content_type, .body = std::move(found->body)};
}

boost::asio::awaitable<HttpResponse> HttpService::answer_call(std::string_view body,
                                                              Caller& caller) {
    Dispatcher::Reply reply = co_await dispatcher_.answer(body, &caller);
    HttpResponse response;
    if (reply.afterwards.stop_node) response.afterwards = [this] { node_.stop(); };
    response.more_headers = std::move(reply.afterwards.headers);
    response.status = reply.text ? 200 : 204;
    if (reply.text) response.content_type = json_type;
    if (reply.text) response.body = *std::move(reply.text) + "\n";
    co_return response;
}

/// Answers a call as `answer_call` does. If it asks for work by getwork, it waits first.
boost::asio::awaitable<HttpResponse> HttpService::answer_long_poll(std::string_view body,
                                                                   Caller& caller) {
    const std::string_view request = body.empty() ? getwork_request : body;
    if (asks_for_work(request)) {
        const bool is_open = co_await dispatcher_.wait_for_tip(caller);
        if (!is_open) co_return refusal(503, ended_wait);
    }
    co_return co_await answer_call(request, caller);
}

}  // namespace bezant::rpc
