// SPDX-License-Identifier: Apache-2.0
#include "sim/topology/text/python_dict.hpp"

#include <algorithm>

#include "core/text/json.hpp"
#include "sim/topology/foreign_text.hpp"

namespace bezant::sim {

namespace {

/// Returns the size of the string, comment, number or sign with which a text begins.
std::size_t python_token_size(std::string_view text) {
    const char first = text.front();
    if (first == '#') return text.find('\n');
    if (first != '"' && first != '\'')
        return std::max<std::size_t>(text.find_first_not_of("0123456789"), 1);
    std::size_t at = 1;
    while (at < text.size() && text[at] != first) at += text[at] == '\\' ? 2U : 1U;
    return at + 1;
}

bool comes_next(std::string_view rest, std::string_view signs) {
    const std::size_t at = rest.find_first_not_of(" \t\r\n");
    return at != rest.npos && signs.contains(rest[at]);
}

std::string python_token_in_json(std::string_view token, std::string_view rest) {
    if (token.starts_with('#')) return {};
    if (token.starts_with('\'')) return json_text(json::string{token.substr(1, token.size() - 2)});
    if (is_whole_number(token) && comes_next(rest, ":")) return json_text(json::string{token});
    return std::string{token};
}

}  // namespace

std::string json_from_python_dict(std::string_view text) {
    std::string converted;
    while (!text.empty()) {
        const std::string_view token = text.substr(0, python_token_size(text));
        text.remove_prefix(token.size());
        if (trimmed(token).empty() && converted.ends_with(',')) continue;
        if ((token == "]" || token == "}") && converted.ends_with(',')) converted.pop_back();
        converted += python_token_in_json(token, text);
    }
    return converted;
}

}  // namespace bezant::sim
