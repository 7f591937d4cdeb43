// SPDX-License-Identifier: Apache-2.0
#include "system/http/request_head.hpp"

#include "system/http/gzip.hpp"

namespace bezant::system {

namespace {

namespace http = boost::beast::http;

std::optional<std::string_view> field_of(const http::request_header<>& head, http::field name) {
    const auto found = head.find(name);
    if (found == head.end()) return std::nullopt;
    return found->value();
}

std::optional<Host> forwarded_for(const http::request_header<>& head) {
    std::string_view entries;
    for (auto [line, end] = head.equal_range("X-Forwarded-For"); line != end; ++line)
        entries = line->value();
    return host_from_text(entries.substr(entries.find_last_of(", \t") + 1));
}

}  // namespace

bool is_head(const http::request_header<>& head) { return head.method() == http::verb::head; }

RequestHead head_of(const http::request_header<>& head, const Host& client) {
    return {
        .method = is_head(head) ? std::string_view{"GET"} : std::string_view{head.method_string()},
        .target = head.target(),
        .host = field_of(head, http::field::host),
        .origin = field_of(head, http::field::origin),
        .authorization = field_of(head, http::field::authorization),
        .is_http_1_0 = head.version() == 10,
        .if_none_match = field_of(head, http::field::if_none_match),
        .takes_gzip = accepts_gzip(head[http::field::accept_encoding]),
        .client = client,
        .forwarded_for = forwarded_for(head)};
}

}  // namespace bezant::system
