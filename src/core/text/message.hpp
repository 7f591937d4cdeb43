// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <array>
#include <boost/describe/class.hpp>
#include <boost/describe/members.hpp>
#include <boost/mp11/algorithm.hpp>
#include <utility>
#include <variant>

#include "core/text/json.hpp"

namespace bezant {

// A message is a struct whose members BOOST_DESCRIBE_STRUCT lists. This file writes it as JSON,
// message_reader.hpp reads it, and tests/page_types.cpp writes its type in TypeScript.
// Boost.JSON's own conversion can neither leave a member out nor skip an unknown one.

/// How a message is written.
enum class Dialect : std::uint8_t {
    rpc,   ///< names are as in C++, and amounts in BZT
    page,  ///< names are in camelCase, and amounts in the smallest unit
};
[[nodiscard]] std::string name_in(Dialect dialect, std::string_view member);
/// These are no templates, which keeps the modules for browsers small.
void add_member(json::object& object, Dialect dialect, const char* name, json::value value);
[[nodiscard]] json::value joined_objects(json::value first, json::value second);

/// Returns the element of `words` that equals `word`. There must be one.
[[nodiscard]] std::string_view word_among(std::span<const std::string_view> words,
                                          std::string_view word);

// NOLINTBEGIN(*-explicit-*, *-c-arrays): a member takes the value that it stands for

/// A member that is left out if it is empty. An empty std::optional is written as null.
template <class Value>
struct Omitted : std::optional<Value> {
    using std::optional<Value>::optional;
    Omitted(std::optional<Value> given = {}) : std::optional<Value>(std::move(given)) {}

    [[nodiscard]] Value or_empty() const { return this->value_or(Value{}); }
};

/// A string literal as the argument of a template.
template <std::size_t N>
struct Word {
    consteval Word(const char (&text)[N]) { std::ranges::copy(text, letters.begin()); }

    std::array<char, N> letters{};
};

/// One word of an array. By default it is empty, unless the array has only one word.
template <const auto& all>
struct WordOf : std::string_view {
    static constexpr const auto& words = all;

    WordOf() : std::string_view(all.size() == 1 ? all[0] : "") {}
    WordOf(const std::convertible_to<std::string_view> auto& word)
        : std::string_view(word_among(all, word)) {}

    /// These convert from and to an enum whose values are in the order of the words.
    template <class Enum>
    [[nodiscard]] static WordOf of(Enum value) {
        return all.at(std::to_underlying(value));
    }
    template <class Enum>
    [[nodiscard]] Enum as() const {
        return static_cast<Enum>(std::ranges::find(all, std::string_view{*this}) - all.begin());
    }
};
template <Word... words>
inline constexpr std::array word_array{std::string_view{words.letters.data()}...};
template <Word... words>
using OneOf = WordOf<word_array<words...>>;

/// An index whose TypeScript type has this name, so that a page cannot mix it up with others.
template <Word name>
struct Index {
    static constexpr std::string_view type_name = name.letters.data();

    Index(std::uint32_t index = 0) : value(index) {}

    std::uint32_t value;
};

// NOLINTEND(*-explicit-*, *-c-arrays)

/// A message whose only member has this name.
template <Word name, class Value = std::string>
struct Only {
    static constexpr const char* member_name = name.letters.data();

    Value value{};
};

/// One object with the members of two messages.
template <class First, class Second>
struct Joined {
    First first{};
    Second second{};
};

/// A value that is JSON already. Only TypeScript needs its type.
template <class Value>
struct Written {
    json::value json{};
};

/// The last value of an enum that a message may have. Each value up to it has a `to_text`.
template <class Enum>
inline constexpr std::nullptr_t last_of = nullptr;

template <class T, template <class...> class Template>
inline constexpr bool is_a = false;
template <template <class...> class Template, class... Arguments>
inline constexpr bool is_a<Template<Arguments...>, Template> = true;

template <class T>
concept HasOnlyMember = requires { T::member_name; };
template <class T>
concept HasMembers = HasOnlyMember<T> || boost::describe::has_describe_members<T>::value;
/// An amount, a height or an index.
template <class T>
concept WrapsInteger = !HasMembers<T> && std::integral<decltype(T::value)>;

/// Calls `visit` with the name and the pointer of each member of a message, also of its bases.
template <HasMembers T>
void for_each_member(const auto& visit) {
    using enum boost::describe::modifiers;
    if constexpr (HasOnlyMember<T>) {
        visit(T::member_name, &T::value);
    } else {
        boost::mp11::mp_for_each<boost::describe::describe_members<T, mod_public | mod_inherited>>(
            [&](auto member) { visit(member.name, member.pointer); });
    }
}

/// The static functions that a struct lists. Each answers a page's request of its name.
template <class Table>
using RoutesOf = boost::describe::describe_members<Table, boost::describe::mod_public |
                                                              boost::describe::mod_static |
                                                              boost::describe::mod_function>;

/// Calls `visit` with the function that has this name in a page, if there is one.
template <class Table>
void visit_route(std::string_view name, const auto& visit) {
    boost::mp11::mp_for_each<RoutesOf<Table>>([&](auto route) {
        if (name_in(Dialect::page, route.name) == name) visit(route.pointer);
    });
}

/// Returns the JSON of a message, or of one of its members. A Duration is a number of seconds, and
/// a std::pair an array. For a further type of member, declare a function `in_json`.
template <Dialect dialect = Dialect::rpc, class T>
[[nodiscard]] json::value message_json(const T& value) {
    if constexpr (is_a<T, Written>) {
        return value.json;
    } else if constexpr (HasMembers<T>) {
        json::object object;
        for_each_member<T>([&](const char* name, auto member) {
            if constexpr (is_a<std::remove_cvref_t<decltype(value.*member)>, Omitted>)
                if (!(value.*member)) return;
            add_member(object, dialect, name, message_json<dialect>(value.*member));
        });
        return object;
    } else if constexpr (is_a<T, Joined>) {
        return joined_objects(message_json<dialect>(value.first),
                              message_json<dialect>(value.second));
    } else if constexpr (is_a<T, std::optional> || is_a<T, Omitted>) {
        return value ? message_json<dialect>(*value) : nullptr;
    } else if constexpr (is_a<T, std::variant>) {
        return std::visit([](const auto& each) { return message_json<dialect>(each); }, value);
    } else if constexpr (is_a<T, std::pair>) {
        return json::array{message_json<dialect>(value.first), message_json<dialect>(value.second)};
    } else if constexpr (WrapsInteger<T> && dialect == Dialect::page) {
        return value.value;
    } else if constexpr (std::is_same_v<T, Duration>) {
        return seconds_in_json(value);
    } else if constexpr (requires { in_json(value); }) {
        return in_json(value);
    } else if constexpr (std::is_enum_v<T>) {
        return json::value(to_text(value));
    } else if constexpr (std::convertible_to<T, std::string_view>) {
        return json::value(std::string_view{value});
    } else if constexpr (std::ranges::range<T>) {
        json::array items;
        for (const auto& item : value)
            items.push_back(message_json<dialect, std::ranges::range_value_t<T>>(item));
        return items;
    } else {
        return value;
    }
}

[[nodiscard]] json::value page_json(const auto& message) {
    return message_json<Dialect::page>(message);
}
[[nodiscard]] std::string page_text(const auto& message) { return json_text(page_json(message)); }

}  // namespace bezant
