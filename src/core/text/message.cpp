// SPDX-License-Identifier: Apache-2.0
#include "core/text/message.hpp"

#include <fmt/format.h>

#include <cmath>

#include "core/base/check.hpp"
#include "core/text/message_reader.hpp"

namespace bezant {

std::string name_in(Dialect dialect, std::string_view member) {
    std::string name{member};
    for (std::size_t at = 0; dialect == Dialect::page && (at = name.find('_', at)) != name.npos;)
        name.erase(at, 1).at(at) -= 'a' - 'A';
    return name;
}

void add_member(json::object& object, Dialect dialect, const char* name, json::value value) {
    if (object.empty()) object.reserve(8);  // a run records millions of small messages
    object.emplace(name_in(dialect, name), std::move(value));
}

json::value joined_objects(json::value first, json::value second) {
    for (auto& member : second.as_object())
        first.as_object()[member.key()] = std::move(member.value());
    return first;
}

std::string_view word_among(std::span<const std::string_view> words, std::string_view word) {
    const auto found = std::ranges::find(words, word);
    CHECK(found != words.end(), "a member of a message has one of its type's words");
    return *found;
}

std::optional<std::uint64_t> whole_number_in(const json::value& value, std::uint64_t max) {
    const double number = double_from_json(value).value_or(-1);
    if (number < 0 || number > static_cast<double>(max) || number > std::floor(number))
        return std::nullopt;
    return static_cast<std::uint64_t>(number);
}

void make_integers(json::value& value) {
    if (json::object* object = value.if_object()) {
        for (auto& member : *object) make_integers(member.value());
    } else if (array_in(value) != nullptr) {
        for (json::value& item : value.get_array()) make_integers(item);
    } else if (value.is_array()) {  // a literal
        if (const auto number = whole_number_in(value, exact_number_max)) value = *number;
    }
}

std::optional<Duration> seconds_in(const json::value& value) {
    constexpr double ten_years = 315'576'000;
    const double number = double_from_json(value).value_or(-1);
    if (number < 0 || number > ten_years) return std::nullopt;
    return Duration{std::llround(number * 1e6)};
}

bool Misfit::expect(std::string_view form) {
    if (expected.empty()) expected = form;
    return false;
}

bool Misfit::expect_at_most(std::uint64_t max) {
    return expect(fmt::format("a whole number up to {}", max));
}

bool Misfit::expect_one_of(std::span<const std::string_view> words) {
    std::string form;
    for (const std::string_view word : words) form.append(form.empty() ? "" : " or ").append(word);
    return expect(form);
}

void Misfit::merge(const Misfit& other) {
    if (member == "kind" && other.member == "kind") {
        expected += " or " + other.expected;
    } else if (expected.empty() || member == "kind") {
        *this = other;
    }
}

unexpected<Error> invalid_member(std::string_view message, std::string_view member,
                                 std::string_view expected) {
    if (member.empty())
        return unexpected{input_error(fmt::format("{} is not a JSON object", message))};
    return unexpected{input_error(fmt::format("{} has no valid '{}'", message, member),
                                  fmt::format("give {}", expected))};
}

}  // namespace bezant
