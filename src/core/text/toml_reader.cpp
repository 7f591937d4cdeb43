// SPDX-License-Identifier: Apache-2.0
#include "core/text/toml_reader.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "core/base/suggestion.hpp"

namespace bezant {

namespace {

/// Returns the length of the string that `text` begins with, quotes included (TOML 1.0, "String").
std::size_t toml_string_length(std::string_view text) {
    const char quote = text.front();
    const std::string triple(3, quote);
    const std::string_view delimiter = text.substr(0, text.starts_with(triple) ? 3 : 1);
    std::size_t at = delimiter.size();
    while (at < text.size() && !text.substr(at).starts_with(delimiter))
        at += quote == '"' && text[at] == '\\' ? 2U : 1U;
    // A multi-line string may end with one or two quotes of its own.
    const std::size_t end =
        delimiter.size() == 1 ? at + 1 : std::min(text.find_first_not_of(quote, at), at + 5);
    return std::min(end, text.size());
}

/// Measures keys and nesting from the signs outside strings and comments. It need only be right up
/// to the first syntax error, because the parser stops there.
class TomlShape {
public:
    void add(char sign) {
        if (sign == '.') ++dots_;
        if (sign == '[' || sign == '{') ++nesting_;
        if ((sign == ']' || sign == '}') && nesting_ > 0) --nesting_;
        if (sign == '=' || (sign == ']' && !is_in_value_)) key_dots_ += dots_;
        if (sign == '=') is_in_value_ = true;
        if (sign == '\n' && nesting_ == 0) is_in_value_ = false;
        if (std::string_view{"=,[]{}\n"}.contains(sign)) dots_ = 0;
    }

    /// Names the limit that the text so far exceeds, if any.
    [[nodiscard]] std::optional<std::string> excess() const {
        if (dots_ >= toml_key_parts_max)
            return fmt::format("a key has more than {} dotted parts", toml_key_parts_max);
        if (nesting_ > toml_nesting_max)
            return fmt::format("lists and tables are nested more than {} deep", toml_nesting_max);
        if (key_dots_ > toml_key_dots_max)
            return fmt::format("the keys have more than {} dots in all", toml_key_dots_max);
        return std::nullopt;
    }

private:
    std::size_t dots_ = 0;  ///< of the present key or value; a value has at most one
    std::size_t key_dots_ = 0;
    std::size_t nesting_ = 0;
    bool is_in_value_ = false;
};

unexpected<Error> beyond_toml_limits(std::size_t line, std::string what) {
    return unexpected(Error{.what = std::move(what),
                            .advice = "no setting needs that; check that it is the right text",
                            .line = line,
                            .kind = ErrorKind::too_large});
}

Result<void> check_toml_limits(std::string_view text) {
    if (text.size() > toml_bytes_max)
        return beyond_toml_limits(0, fmt::format("it is larger than {} bytes", toml_bytes_max));
    TomlShape shape;
    for (std::size_t at = 0; at < text.size();) {
        if (text[at] == '"' || text[at] == '\'') {
            at += toml_string_length(text.substr(at));
        } else if (text[at] == '#') {
            at = text.find('\n', at);
        } else {
            shape.add(text[at++]);
        }
        if (auto excess = shape.excess()) {
            const auto lines_before = std::ranges::count(text.substr(0, at), '\n');
            return beyond_toml_limits(static_cast<std::size_t>(lines_before) + 1,
                                      *std::move(excess));
        }
    }
    return {};
}

unexpected<Error> not_toml(const toml::parse_error& error) {
    return unexpected(Error{.what = fmt::format("this is not TOML: {}", error.description()),
                            .advice = "https://toml.io describes the format",
                            .line = error.source().begin.line});
}

}  // namespace

Result<toml::table> parse_toml(std::string_view text) {
    if (auto within = check_toml_limits(text); !within) return unexpected(within.error());
#if TOML_EXCEPTIONS
    try {
        return toml::parse(text);
    } catch (const toml::parse_error& error) {
        return not_toml(error);
    }
#else  // the library has another interface where there are no exceptions
    auto parsed = toml::parse(text);
    if (!parsed) return not_toml(parsed.error());
    return std::move(parsed).table();
#endif
}

std::string toml_location(std::string_view source, std::size_t line) {
    return line == 0 ? std::string{source} : fmt::format("{}:{}", source, line);
}

unexpected<Error> error_at(const toml::node& node, std::string what, std::string_view advice) {
    return unexpected(Error{
        .what = std::move(what), .advice = std::string{advice}, .line = node.source().begin.line});
}

unexpected<Error> wrong_value_at(const toml::node& node, std::string_view key,
                                 std::string_view advice) {
    return error_at(node, fmt::format("wrong value for '{}'", key), advice);
}

unexpected<Error> unknown_key_at(const toml::node& node, std::string_view key,
                                 std::span<const std::string> known, std::string_view otherwise,
                                 std::string_view prefix) {
    return error_at(node, fmt::format("unknown key '{}{}'", prefix, key),
                    suggest_key(key, known, otherwise, prefix));
}

std::string suggest_key(std::string_view key, std::span<const std::string> known,
                        std::string_view otherwise, std::string_view prefix) {
    const auto near = nearest(key, std::vector<std::string_view>(known.begin(), known.end()));
    return near ? fmt::format("did you mean '{}{}'?", prefix, *near) : std::string{otherwise};
}

}  // namespace bezant
