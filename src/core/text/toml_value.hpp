// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/text/toml_reader.hpp"

namespace bezant::toml_value {

/// The error of a value that a key cannot have. The advice says what is allowed.
[[nodiscard]] inline unexpected<Error> wrong_value(std::string advice) {
    return unexpected(input_error("this value is not allowed", std::move(advice)));
}

/// A kind of value that a key can have: how to read it from TOML, and how to write it. An error of
/// `read` says what to write instead, such as "write true or false".
template <class T>
struct ValueKind {
    std::string type;  ///< its name in the documentation
    std::function<Result<T>(const toml::node&)> read;
    std::function<std::string(const T&)> write;

    /// Reads the value of this key into a field, which must be able to hold every value of the
    /// kind. An error names the key and has its line.
    template <class Field>
    [[nodiscard]] Result<void> read_into(Field& field, std::string_view key,
                                         const toml::node& node) const {
        auto value = read(node);
        if (!value) return wrong_value_at(node, key, value.error().advice);
        field = static_cast<Field>(*std::move(value));
        return {};
    }
};

/// Whole numbers from `low` to `high`.
[[nodiscard]] ValueKind<std::uint64_t> whole_number(std::uint64_t low, std::uint64_t high);

[[nodiscard]] ValueKind<bool> yes_or_no();
[[nodiscard]] ValueKind<std::string> text();

/// One of these words, each with its value.
template <class Enum>
[[nodiscard]] ValueKind<Enum> one_of(const std::vector<std::pair<std::string_view, Enum>>& words);

// Implementation

/// Returns "write one of: …", with "did you mean" if the text is similar to one of the words.
[[nodiscard]] std::string advise_choice(const std::vector<std::string_view>& words,
                                        std::string_view written);

template <class Enum>
ValueKind<Enum> one_of(const std::vector<std::pair<std::string_view, Enum>>& words) {
    std::vector<std::string_view> names;
    std::string type = "one of";
    for (const auto& [name, value] : words) {
        type += (names.empty() ? " " : ", ") + ('"' + std::string{name} + '"');
        names.push_back(name);
    }
    return {type,
            [words, names](const toml::node& node) -> Result<Enum> {
                const auto written = node.value<std::string_view>().value_or("");
                for (const auto& [name, value] : words) {
                    if (name == written) return value;
                }
                return wrong_value(advise_choice(names, written));
            },
            [words](const Enum& value) {
                for (const auto& [name, candidate] : words) {
                    if (candidate == value) return '"' + std::string{name} + '"';
                }
                return std::string{};
            }};
}

}  // namespace bezant::toml_value
