// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "core/base/result.hpp"
#include "core/text/json.hpp"
#include "node/rpc/rpc_error.hpp"

namespace bezant::rpc {

// Converts the words of a command line to a request, and an answer to text for people.

[[nodiscard]] std::string request_text(std::string_view method, json::value arguments);
/// The request for a method with these arguments, as JSON. A word is read as JSON, and is a string
/// if it is not JSON. Where the method takes a string, the word is one even if its digits look like
/// a number; a string in JSON is the text within its quotes. Passwords are taken as they are.
[[nodiscard]] std::string request_of_words(std::string_view method,
                                           std::span<const std::string> words);
/// The request for a method with arguments of the form NAME=VALUE. An error is a sentence that
/// names the wrong word.
[[nodiscard]] Result<std::string> request_of_named_words(std::string_view method,
                                                         std::span<const std::string> words);

/// An answer, for people.
struct ReadableAnswer {
    std::optional<RpcError> error{};
    json::value result{};

    /// Returns the result: a string without quotes, other JSON over several lines.
    [[nodiscard]] std::string text() const;
};
/// Converts an answer of JSON-RPC. Returns nothing if the text is not one.
[[nodiscard]] std::optional<ReadableAnswer> readable(std::string_view answer);

}  // namespace bezant::rpc
