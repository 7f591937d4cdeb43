// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <boost/json/basic_parser_impl.hpp>
#include <boost/json/value_stack.hpp>
#include <charconv>
#include <utility>

#include "core/text/json.hpp"
#include "core/text/json_literal.hpp"
#include "core/text/number_text.hpp"

namespace bezant {

namespace {

/// Builds a value as json::parse does, but with literals for doubles. The parser of Boost.JSON
/// calls these functions, and goes on while they return true.
struct JsonBuilder {
    using Stack = json::value_stack;
    using Text = json::string_view;
    static constexpr std::size_t max_object_size = json::object::max_size();
    static constexpr std::size_t max_array_size = json::array::max_size();
    static constexpr std::size_t max_key_size = json::string::max_size();
    static constexpr std::size_t max_string_size = json::string::max_size();

    Stack stack;
    /// The names of the members of all open objects; the last one is being read.
    std::vector<std::string> names{""};
    std::optional<std::string> repeated_name;

    /// Forgets the names of an object that ends, and notes one that it has twice.
    void end_names(std::size_t count) {
        const auto last = names.end() - 1;
        const auto first = last - static_cast<std::ptrdiff_t>(count);
        std::sort(first, last);
        if (const auto twice = std::adjacent_find(first, last); twice != last)
            repeated_name = *twice;
        names.erase(first, last);
    }

    bool apply(auto step, auto... arguments) {
        (stack.*step)(std::move(arguments)...);
        return true;
    }
    bool on_document_begin(auto&&...) { return apply(&Stack::reset, json::storage_ptr{}); }
    bool on_object_end(auto size, auto&&...) {
        end_names(size);
        return apply(&Stack::push_object, size);
    }
    bool on_array_end(auto size, auto&&...) { return apply(&Stack::push_array, size); }
    bool on_key_part(Text text, auto&&...) {
        names.back().append(text.data(), text.size());
        return true;
    }
    bool on_key(Text text, auto&&...) {
        stack.push_key(names.back().append(text.data(), text.size()));
        names.emplace_back();
        return true;
    }
    bool on_string_part(Text text, auto&&...) { return apply(&Stack::push_chars, text); }
    bool on_string(Text text, auto&&...) { return apply(&Stack::push_string, text); }
    bool on_int64(auto number, Text, auto&&...) { return apply(&Stack::push_int64, number); }
    bool on_uint64(auto number, Text, auto&&...) { return apply(&Stack::push_uint64, number); }
    bool on_bool(auto flag, auto&&...) { return apply(&Stack::push_bool, flag); }
    bool on_null(auto&&...) { return apply(&Stack::push_null); }
    bool on_double(double /*rounded*/, Text text, auto&&...) {
        stack.push_double(std::bit_cast<double>(json_literal::mark));
        stack.push_string(text);
        return apply(&Stack::push_array, std::size_t{2});
    }
    /// The parser gets the whole text at once, so no number comes in parts.
    static bool on_number_part(Text, auto&&...) { return true; }
    static bool on_document_end(auto&&...) { return true; }
    static bool on_object_begin(auto&&...) { return true; }
    static bool on_array_begin(auto&&...) { return true; }
    static bool on_comment_part(Text, auto&&...) { return true; }
    static bool on_comment(Text, auto&&...) { return true; }
};

template <class Number>
std::optional<Number> number_from_digits(std::string_view text) {
    Number number{};
    const char* const end = text.data() + text.size();
    const auto [stopped, error] = std::from_chars(text.data(), end, number);
    return error == std::errc{} && stopped == end ? std::optional{number} : std::nullopt;
}

/// Reads a number of JSON as an amount: its digits are the units, times a power of ten.
std::optional<Amount> amount_from_number(std::string_view text) {
    constexpr std::int64_t decimals = 8;
    constexpr std::int64_t digits_max = 20;
    const std::size_t exponent_at = std::min(text.find_first_of("eE"), text.size());
    std::string_view exponent_text = exponent_at < text.size() ? text.substr(exponent_at + 1) : "0";
    if (exponent_text.starts_with('+')) exponent_text.remove_prefix(1);
    const auto exponent = number_from_digits<std::int32_t>(exponent_text);
    if (!exponent) return std::nullopt;
    std::string digits{text.substr(0, exponent_at)};
    const auto whole = static_cast<std::int64_t>(std::min(digits.find('.'), digits.size()));
    std::erase(digits, '.');
    const std::int64_t length = whole + *exponent + decimals;  // of the units
    if (length > std::ssize(digits) + digits_max) return std::nullopt;
    const auto kept = static_cast<std::size_t>(std::max<std::int64_t>(length, 0));
    if (digits.find_first_not_of('0', kept) != digits.npos) return std::nullopt;
    digits.resize(kept, '0');
    const auto units = number_from_digits<std::uint64_t>('0' + digits);
    return units ? std::optional{Amount{*units}} : std::nullopt;
}

bool is_json_number(const json::value& value) {
    return value.is_number() || !json_literal::text_of(value).empty();
}

}  // namespace

Result<json::value> json_from_text(std::string_view text, std::size_t depth_max) {
    json::parse_options options;
    options.max_depth = depth_max;
    json::basic_parser<JsonBuilder> parser{options};
    boost::system::error_code error;
    const std::size_t read = parser.write_some(false, text.data(), text.size(), error);
    if (!error && read < text.size()) error = json::error::extra_data;
    if (error) return unexpected(input_error("this is not JSON", error.message()));
    if (const auto& name = parser.handler().repeated_name) {
        constexpr std::size_t shown_max = 80;
        const std::string shown = name->size() > shown_max ? "one name" : '"' + *name + '"';
        return unexpected(
            input_error("this JSON is ambiguous", "an object has " + shown + " twice"));
    }
    return parser.handler().stack.release();
}

json::value json_or_null(std::string_view text) { return json_from_text(text).value_or(nullptr); }

const json::value& member_of(const json::value& object, std::string_view name) {
    static const json::value none;
    const json::value* member =
        object.is_object() ? object.get_object().if_contains(name) : nullptr;
    return member != nullptr ? *member : none;
}

std::string text_in(const json::value& object, std::string_view name) {
    const json::string* text = member_of(object, name).if_string();
    return text != nullptr ? std::string{*text} : std::string{};
}

const json::array* array_in(const json::value& value) {
    return json_literal::text_of(value).empty() ? value.if_array() : nullptr;
}

std::span<const json::value> items_of(const json::value& value) {
    const json::array* array = array_in(value);
    return array != nullptr ? std::span{*array} : std::span<const json::value>{};
}

std::optional<double> double_from_json(const json::value& value) {
    if (!is_json_number(value)) return std::nullopt;
    const std::string text = json_text(value);
    const auto number = leading_number(text);
    return number ? std::optional{number->value} : std::nullopt;
}

std::optional<Amount> amount_from_json(const json::value& value) {
    if (const json::string* text = value.if_string()) return amount_from_text(*text);
    if (!is_json_number(value)) return std::nullopt;
    if (const auto exact = amount_from_number(json_text(value))) return exact;
    // Many clients print a double with 17 digits: 0.1 becomes 0.10000000000000001.
    const auto nearest = double_from_json(value);
    return nearest ? amount_from_number(json_text(*nearest, Doubles::shortest)) : std::nullopt;
}

bool is_call_id(const json::value& value) {
    return is_json_number(value) || value.is_string() || value.is_null();
}

}  // namespace bezant
