// SPDX-License-Identifier: Apache-2.0
#include "cli/view/site.hpp"

#include <chrono>
#include <utility>

#include "system/http/access.hpp"
#include "web/messages/choice.hpp"
#include "web/run_reply.hpp"

namespace bezant::cli {

std::optional<system::HttpResponse> refuse_strangers(const system::RequestHead& head) {
    const auto refusal = [](unsigned status, std::string_view why) {
        return system::HttpResponse{.status = status, .body = std::string{why} + "\n"};
    };
    if (!head.host) return refusal(400, "the Host header is missing");
    if (!system::is_trusted_host(*head.host, {}))
        return refusal(403, "this program does not answer to the name in the Host header");
    if (head.origin && !system::is_own_origin(*head.origin, *head.host))
        return refusal(403, "web pages of other origins may not send requests to this program");
    if (head.method == "GET" || head.method == "POST") return std::nullopt;
    system::HttpResponse response = refusal(405, "only GET and POST are allowed");
    response.allow = "GET, POST";
    return response;
}

system::HttpResponse json_response(std::string body) {
    static const std::string instance =
        std::to_string(std::chrono::system_clock::now().time_since_epoch().count());
    return {.content_type = "application/json",
            .body = std::move(body),
            .more_headers = {{"Bezant-Instance", instance}}};
}

system::HttpResponse run_response(std::uint64_t run) {
    return json_response(page_text(web::page::Started{run}));
}

system::HttpResponse failure_response(unsigned status, const Error& problem) {
    system::HttpResponse response = json_response(web::failure_reply(status, problem).body);
    response.status = status;
    return response;
}

}  // namespace bezant::cli
