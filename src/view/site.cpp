// SPDX-License-Identifier: Apache-2.0
#include "view/site.hpp"

#include <utility>

#include "server/access.hpp"
#include "view/run_reply.hpp"

namespace bezant::view {

std::optional<server::HttpResponse> refuse_strangers(const server::RequestHead& head) {
    const auto refusal = [](unsigned status, std::string_view why) {
        return server::HttpResponse{.status = status, .body = std::string{why} + "\n"};
    };
    if (!head.host) return refusal(400, "the Host header is missing");
    if (!server::is_trusted_host(*head.host, {}))
        return refusal(403, "this program does not answer to the name in the Host header");
    if (head.origin && !server::is_own_origin(*head.origin, *head.host))
        return refusal(403, "web pages of other origins may not send requests to this program");
    if (head.method == "GET" || head.method == "POST") return std::nullopt;
    server::HttpResponse response = refusal(405, "only GET and POST are allowed");
    response.allow = "GET, POST";
    return response;
}

server::HttpResponse json_response(std::string body) {
    return {.content_type = "application/json", .body = std::move(body)};
}

server::HttpResponse run_response(std::uint64_t run) {
    return json_response(json_text(json::object{{"run", run}}));
}

server::HttpResponse failure_response(unsigned status, const Error& problem) {
    server::HttpResponse response = json_response(failure_reply(status, problem).body);
    response.status = status;
    return response;
}

}  // namespace bezant::view
