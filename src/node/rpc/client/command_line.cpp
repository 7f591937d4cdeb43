// SPDX-License-Identifier: Apache-2.0
#include "node/rpc/client/command_line.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "core/text/json.hpp"
#include "node/rpc/argument_order.hpp"
#include "node/rpc/method.hpp"

namespace bezant::rpc {

namespace {

/// Whether the word is a string even if it looks like a number.
bool is_for_a_string(const std::string& word, const Parameter* parameter) {
    if (parameter == nullptr) return false;
    using enum ParameterType;
    return parameter->type == text || parameter->type == hash ||
           (parameter->type == block && word.size() == hash_digits);
}

/// The word as JSON, or as a string if it is not JSON.
json::value json_or_string(const std::string& word) {
    return json_from_text(word).value_or(json::value(word));
}

json::value argument_of(const std::string& word, const Parameter* parameter) {
    // A password is never changed, even if it begins and ends with quotes.
    if (parameter != nullptr && parameter->type == ParameterType::secret) return json::value(word);
    json::value value = json_or_string(word);
    if (is_for_a_string(word, parameter) && !value.is_string()) return json::value(word);
    return value;
}

/// Whether the words are the method's arguments in bitcoind's order.
bool is_in_bitcoind_order(const Method& method, std::span<const std::string> words) {
    if (method.bitcoind_order.empty()) return false;
    json::array given;
    for (const std::string& word : words) given.push_back(json_or_string(word));
    return named_in_bitcoind_order(method.parameters, method.bitcoind_order, given).has_value();
}

const Parameter* parameter_named(const Method* method, std::string_view name) {
    if (method == nullptr) return nullptr;
    const auto found = std::ranges::find(method->parameters, name, &Parameter::name);
    return found == method->parameters.end() ? nullptr : &*found;
}

std::optional<RpcError> error_in(const json::value& answer) {
    const json::value& error = member_of(answer, "error");
    const auto* code = member_of(error, "code").if_int64();
    if (code == nullptr || !member_of(error, "message").is_string()) return std::nullopt;
    return RpcError{static_cast<ErrorCode>(*code), text_in(error, "message")};
}

}  // namespace

std::string request_text(std::string_view method, json::value arguments) {
    return json_text(json::object{
        {"jsonrpc", "2.0"}, {"id", 1}, {"method", method}, {"params", std::move(arguments)}});
}

std::string request_of_words(std::string_view method, std::span<const std::string> words) {
    const Method* const called = find_method(method);
    const bool is_other_order = called != nullptr && is_in_bitcoind_order(*called, words);
    json::array arguments;
    for (std::size_t i = 0; i < words.size(); ++i) {
        const Parameter* parameter = nullptr;
        if (is_other_order) {
            parameter = parameter_named(called, called->bitcoind_order[i]);
        } else if (called != nullptr && i < called->parameters.size()) {
            parameter = &called->parameters[i];
        }
        arguments.emplace_back(argument_of(words[i], parameter));
    }
    return request_text(method, std::move(arguments));
}

Result<std::string> request_of_named_words(std::string_view method,
                                           std::span<const std::string> words) {
    json::object arguments;
    for (const std::string& word : words) {
        const std::size_t equals = word.find('=');
        if (equals == word.npos || equals == 0)
            return unexpected{usage_error(fmt::format("'{}' is not of the form NAME=VALUE", word))};
        const std::string name = word.substr(0, equals);
        if (arguments.contains(name))
            return unexpected{usage_error(fmt::format("'{}' is given twice", name))};
        arguments[name] =
            argument_of(word.substr(equals + 1), parameter_named(find_method(method), name));
    }
    return request_text(method, std::move(arguments));
}

std::string ReadableAnswer::text() const {
    if (const auto* string = result.if_string()) return std::string{*string};
    return result.is_null() ? std::string{} : indented_json_text(result);
}

std::optional<ReadableAnswer> readable(std::string_view answer) {
    json::value value = json_or_null(answer);
    if (!value.is_object()) return std::nullopt;
    if (auto error = error_in(value)) return ReadableAnswer{.error = std::move(error)};
    json::value* const result = value.get_object().if_contains("result");
    if (result == nullptr) return std::nullopt;
    return ReadableAnswer{.result = std::move(*result)};
}

}  // namespace bezant::rpc
