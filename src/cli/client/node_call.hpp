// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <CLI/CLI.hpp>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "cli/common/failure.hpp"
#include "core/text/json.hpp"
#include "node/rpc/client/http_client.hpp"

namespace bezant::cli {

constexpr std::string_view advice_on_password =
    "try again; if you have forgotten the password, 'bezant wallet restore' makes a new wallet "
    "file from the seed phrase";

/// The flags by which commands find a running node.
struct NodeLocation {
    std::string network;
    std::string data;
    std::string host;
    std::uint16_t port = 0;
    std::uint32_t wait = 0;
    Duration answer_wait_max = seconds(900);  ///< no flag
};
void add_node_location(CLI::App& app, NodeLocation& location);

/// Connects to a running node. With --wait, it tries again until the node answers or the time is
/// up.
[[nodiscard]] Result<rpc::HttpClient> connect_to_node(NodeLocation location);

/// Whether the text of a node's error ends with its code. Only `bezant rpc` is for programmers.
enum class ErrorCodes : std::uint8_t { hidden, shown };

/// Sends a JSON-RPC request and returns the result as text: a string without its quotes, anything
/// else as JSON over several lines. An error of the node becomes a failure with a fitting exit
/// code.
[[nodiscard]] Result<std::string> send_request(rpc::HttpClient& node, const std::string& request,
                                               ErrorCodes codes);

/// Calls a method with arguments written as on a command line.
[[nodiscard]] Result<std::string> call(rpc::HttpClient& node, std::string_view method,
                                       std::span<const std::string> words = {});
/// Calls a method with arguments in an array or an object, and returns the result as it is.
[[nodiscard]] Result<json::value> call_json(rpc::HttpClient& node, std::string_view method,
                                            json::value arguments);

}  // namespace bezant::cli
