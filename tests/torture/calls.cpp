// SPDX-License-Identifier: Apache-2.0
#include "tests/torture/calls.hpp"

#include <fmt/format.h>

#include <cerrno>

#include "core/crypto/base64.hpp"
#include "tests/torture/machine/socket.hpp"
#include "tests/torture/outcome.hpp"

namespace bezant::torture {

namespace {

/// Far above the longest pause that a fault causes.
constexpr Duration answer_time_max = seconds(900);

Answer answer_in(std::string_view reply) {
    const std::size_t head_end = reply.find("\r\n\r\n");
    if (head_end == std::string_view::npos) return {};
    json::value whole = json_or_null(reply.substr(head_end + 4));
    if (!whole.is_object()) return {};
    const json::value& error = member_of(whole, "error");
    if (error.is_null()) return {.has_come = true, .value = std::move(whole.as_object()["result"])};
    return {.has_come = true, .error = integer_of(member_of(error, "code")), .value = error};
}

}  // namespace

std::string wallet_server_at(std::uint32_t address) {
    return fmt::format("{}.{}.{}.{}:{}", address >> 24U, address >> 16U & 255U,
                       address >> 8U & 255U, address & 255U, wallet_port);
}

std::optional<std::string> converse(Socket& socket, std::string_view request, Duration time_max,
                                    const std::function<bool()>& is_wanted) {
    const Time limit = now() + time_max;
    std::string reply;
    std::array<char, 16'384> room;
    while (is_wanted()) {
        if (!request.empty()) request.remove_prefix(socket.send(request).value_or(0));
        const auto count = socket.receive(room);
        if (count ? *count == 0 : count.error() != EAGAIN) return reply;
        if (count) reply.append(room.data(), *count);
        if (!count && !wait_on(&socket, limit)) return std::nullopt;
    }
    return std::nullopt;
}

Answer call_node(Host& host, std::string_view cookie, std::string_view method,
                 json::value arguments) {
    const std::string body = json_text(json::object{
        {"jsonrpc", "2.0"}, {"id", 1}, {"method", method}, {"params", std::move(arguments)}});
    const auto socket = std::make_shared<Socket>(host);
    socket->connect({loopback, call_port});
    const auto reply =
        converse(*socket,
                 fmt::format("POST / HTTP/1.1\r\nHost: localhost\r\nAuthorization: Basic {}\r\n"
                             "Connection: close\r\nContent-Length: {}\r\n\r\n{}",
                             base64(cookie), body.size(), body),
                 answer_time_max, [] { return true; });
    socket->close(false);
    if (!reply) broken(Promise::running, fmt::format("{} is not answered", method));
    Answer answer = answer_in(*reply);
    // The text of an error or of a warning may name the real folder (main.cpp).
    const std::string text = answer ? json_text(answer.value) : std::to_string(answer.error);
    if (!text.contains("/bezant-torture-")) trace().bytes(as_bytes(text));
    if (answer.error < -32'000 || answer.error == -3 || answer.error == -8)
        broken(Promise::running,
               fmt::format("{} gets {}", body.substr(0, 400), json_text(answer.value)));
    return answer;
}

}  // namespace bezant::torture
