// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/json/value.hpp>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/amount.hpp"
#include "core/base/result.hpp"
#include "core/base/time.hpp"

namespace bezant {

// All JSON is written and read here, as values of Boost.JSON.
//
// Boost.JSON keeps a number with a fraction as a double, which cannot hold every amount. So
// amounts, and all numbers that are read and are no integers of 64 bits, are *literals*: values
// that keep their text. A literal is stored as an array of a NaN and that text. No JSON text and no
// string becomes a NaN, so data from outside cannot imitate one. Ask `array_in`, not `is_array`,
// whether a value that was read is an array. A literal equals no value.

namespace json = boost::json;

/// Returns an amount as a number of BZT with exactly eight decimals, as bitcoind writes it.
[[nodiscard]] json::value in_json(Amount amount);
/// Returns the difference of two amounts, which may be below zero, in the same form.
[[nodiscard]] json::value difference_in_json(Amount gained, Amount spent);
/// Returns a span as a number of seconds with exactly six decimals.
[[nodiscard]] json::value seconds_in_json(Duration span);

/// How doubles are written. Both forms identify the double; infinity and NaN are written as null.
enum class Doubles : std::uint8_t {
    with_exponent,  ///< 1E0, 2.5E-1: a reader can tell them from integers
    shortest,       ///< 1, 0.25: for clients of a node
};

/// Writes a value on one line, without spaces.
[[nodiscard]] std::string json_text(const json::value& value,
                                    Doubles doubles = Doubles::with_exponent);
/// Writes a value over several lines, with two spaces for each level.
[[nodiscard]] std::string indented_json_text(const json::value& value);

/// An array that only grows. It keeps its items as text, which takes less memory than values.
class JsonList {
public:
    void add(const json::value& item, Doubles doubles = Doubles::with_exponent);
    [[nodiscard]] std::size_t size() const { return starts_.size(); }
    [[nodiscard]] std::size_t bytes() const { return text_.size(); }
    /// Returns the array of the items from `first` to before `last`, as a literal to be written.
    [[nodiscard]] json::value slice(std::size_t first, std::size_t last) const;

private:
    std::string text_;  ///< a comma follows each item
    std::vector<std::size_t> starts_;
};

/// Reads a JSON text that is nested at most this deeply. An object may not have a name twice,
/// because one of the values would be dropped. The advice of an error is its reason.
[[nodiscard]] Result<json::value> json_from_text(std::string_view text, std::size_t depth_max = 32);
/// Reads a JSON text. Returns null if it is malformed.
[[nodiscard]] json::value json_or_null(std::string_view text);

/// Returns the member with this name; null if there is none, or if the value is no object.
[[nodiscard]] const json::value& member_of(const json::value& object, std::string_view name);
/// Returns the string in the member with this name; an empty one if it has no string.
[[nodiscard]] std::string text_in(const json::value& object, std::string_view name);
/// Returns the array, or nullptr if the value is something else.
[[nodiscard]] const json::array* array_in(const json::value& value);
/// Returns the items of an array; none if the value is something else.
[[nodiscard]] std::span<const json::value> items_of(const json::value& value);

/// Returns the double that is nearest to a number; nothing for other values and beyond its range.
[[nodiscard]] std::optional<double> double_from_json(const json::value& value);
/// Reads an amount from the digits of a number of BZT, which may have an exponent, or from a string
/// for `amount_from_text`. Returns nothing if it is negative, too large, or has a part of a unit.
/// Digits that a double cannot tell from an amount count as that amount.
[[nodiscard]] std::optional<Amount> amount_from_json(const json::value& value);
/// Whether the value may be the id of a call of JSON-RPC: a number, a string or null.
[[nodiscard]] bool is_call_id(const json::value& value);

}  // namespace bezant
