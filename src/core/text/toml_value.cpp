// SPDX-License-Identifier: Apache-2.0
#include "core/text/toml_value.hpp"

#include <fmt/format.h>

#include "core/base/suggestion.hpp"

namespace bezant::toml_value {

namespace {

/// A text as TOML writes it between quotes.
std::string toml_string(const std::string& text) {
    std::string written = "\"";
    for (const char character : text) {
        const auto code = static_cast<unsigned char>(character);
        if (code < 0x20 || code == 0x7f) {
            written += fmt::format("\\u{:04X}", code);
            continue;
        }
        if (character == '"' || character == '\\') written += '\\';
        written += character;
    }
    return written + '"';
}

}  // namespace

ValueKind<std::uint64_t> whole_number(std::uint64_t low, std::uint64_t high) {
    return {"whole number",
            [low, high](const toml::node& node) -> Result<std::uint64_t> {
                const auto number = node.value_exact<std::int64_t>();
                if (number && *number >= 0) {
                    const auto value = static_cast<std::uint64_t>(*number);
                    if (value >= low && value <= high) return value;
                }
                return wrong_value(fmt::format("write a whole number from {} to {}", low, high));
            },
            [](const std::uint64_t& value) { return std::to_string(value); }};
}

ValueKind<bool> yes_or_no() {
    return {"true or false",
            [](const toml::node& node) -> Result<bool> {
                if (const auto value = node.value_exact<bool>()) return *value;
                return wrong_value("write true or false");
            },
            [](const bool& value) { return std::string{value ? "true" : "false"}; }};
}

ValueKind<std::string> text() {
    return {"text",
            [](const toml::node& node) -> Result<std::string> {
                if (auto value = node.value_exact<std::string>()) return *std::move(value);
                return wrong_value("write a string in quotes");
            },
            toml_string};
}

std::string advise_choice(const std::vector<std::string_view>& words, std::string_view written) {
    std::string advice = "write one of:";
    for (const std::string_view word : words) advice += fmt::format(" \"{}\"", word);
    if (const auto near = nearest(written, words)) {
        advice += fmt::format("; did you mean \"{}\"?", *near);
    }
    return advice;
}

}  // namespace bezant::toml_value
