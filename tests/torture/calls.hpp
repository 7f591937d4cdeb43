// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <optional>
#include <string>

#include "core/text/json.hpp"
#include "tests/torture/machine/scheduler.hpp"

namespace bezant::torture {

inline constexpr std::uint16_t peer_port = 7'333;
inline constexpr std::uint16_t call_port = 7'332;
inline constexpr std::uint16_t wallet_port = 7'434;

class Socket;

/// Returns host and port of the server for wallets at this address.
[[nodiscard]] std::string wallet_server_at(std::uint32_t address);

/// Sends a request, and returns all that arrives before the connection ends. Returns nothing if the
/// time is up, or if the socket is woken and the reply is no longer wanted.
[[nodiscard]] std::optional<std::string> converse(Socket& socket, std::string_view request,
                                                  Duration time_max,
                                                  const std::function<bool()>& is_wanted);

/// The answer to a call of JSON-RPC.
struct Answer {
    bool has_come = false;   ///< if not, the node may or may not have carried out the call
    std::int64_t error = 0;  ///< its code
    json::value value{};     ///< the result, or the error

    explicit operator bool() const { return has_come && error == 0; }
    const json::value& operator[](std::string_view name) const { return member_of(value, name); }
    [[nodiscard]] std::string text() const { return std::string{value.as_string()}; }
};

/// Calls the node on this host over HTTP, and waits for its answer or its end.
[[nodiscard]] Answer call_node(Host& host, std::string_view cookie, std::string_view method,
                               json::value arguments);

[[nodiscard]] inline std::int64_t integer_of(const json::value& value) {
    return value.to_number<std::int64_t>();
}

}  // namespace bezant::torture
