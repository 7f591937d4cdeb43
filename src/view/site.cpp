// SPDX-License-Identifier: Apache-2.0
#include "view/site.hpp"

#include <charconv>
#include <utility>

#include "server/access.hpp"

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

server::HttpResponse failure_response(unsigned status, const Problem& problem) {
    server::HttpResponse response = json_response(json_text({{"what", problem.what}, {"advice", problem.advice}}));
    response.status = status;
    return response;
}

std::string_view path_of(std::string_view target) { return target.substr(0, target.find('?')); }

std::string_view parameter_of(std::string_view target, std::string_view name) {
    std::size_t at = target.find('?');
    while (at != target.npos) {
        const std::string_view rest = target.substr(at + 1);
        const std::string_view pair = rest.substr(0, rest.find('&'));
        if (pair.starts_with(name) && pair.substr(name.size()).starts_with('='))
            return pair.substr(name.size() + 1);
        at = target.find('&', at + 1);
    }
    return {};
}

std::uint64_t number_of(std::string_view target, std::string_view name) {
    const std::string_view text = parameter_of(target, name);
    std::uint64_t number = 0;
    const char* const end = text.data() + text.size();
    const auto [stopped, error] = std::from_chars(text.data(), end, number);
    return error == std::errc{} && stopped == end ? number : 0;
}

Seen seen_in(std::string_view target) {
    return {.events = number_of(target, "events"),
            .blocks = number_of(target, "blocks"),
            .payments = number_of(target, "payments"),
            .transfers = number_of(target, "transfers")};
}

}  // namespace bezant::view
