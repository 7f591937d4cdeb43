// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <boost/describe/class.hpp>
#include <boost/describe/members.hpp>
#include <boost/json/value_to.hpp>
#include <boost/mp11/algorithm.hpp>
#include <optional>
#include <utility>
#include <vector>

#include "core/base/hex.hpp"
#include "core/text/json.hpp"
#include "wallet/light/link.hpp"

namespace bezant::rpc {

// A message is a struct whose members BOOST_DESCRIBE_STRUCT lists. This converts it to JSON and
// back. Boost.JSON's own conversion can neither leave a member out nor skip an unknown one.

/// A member that is left out if it is empty. An empty std::optional is written as null.
template <class Value>
struct Omitted : std::optional<Value> {
    using std::optional<Value>::optional;
};

template <class T, template <class...> class Template>
inline constexpr bool is_a = false;
template <template <class...> class Template, class... Arguments>
inline constexpr bool is_a<Template<Arguments...>, Template> = true;

template <class Message>
using Members = boost::describe::describe_members<Message, boost::describe::mod_public>;

/// Returns the JSON of a message, or of one of its members.
template <class T>
[[nodiscard]] json::value message_json(const T& value) {
    if constexpr (std::is_same_v<T, Amount>) {
        return in_json(value);
    } else if constexpr (std::is_same_v<T, TransactionId>) {
        return json::value(to_hex_reversed(value.view()));
    } else if constexpr (std::is_enum_v<T> || std::is_same_v<T, light::Link>) {
        return json::value(to_text(value));
    } else if constexpr (is_a<T, std::optional> || is_a<T, Omitted>) {
        return value ? message_json(*value) : nullptr;
    } else if constexpr (is_a<T, std::vector>) {
        json::array items;
        for (const auto& item : value) items.push_back(message_json(item));
        return items;
    } else if constexpr (boost::describe::has_describe_members<T>::value) {
        json::object object;
        boost::mp11::mp_for_each<Members<T>>([&](auto member) {
            json::value written = message_json(value.*member.pointer);
            if (!written.is_null() ||
                !is_a<std::remove_cvref_t<decltype(value.*member.pointer)>, Omitted>)
                object[member.name] = std::move(written);
        });
        return object;
    } else {
        return json::value(value);
    }
}

/// The last value of an enum that a message may have. Each value up to it has a `to_text`.
template <class Enum>
inline constexpr std::nullptr_t last_of = nullptr;

/// Reads what `message_json` writes, and returns whether the JSON has that form. It skips unknown
/// members. Only a std::optional or an Omitted may be missing.
template <class T>
[[nodiscard]] bool read_message(const json::value& value, T& target) {
    [[maybe_unused]] const auto take = [&](auto found) {
        if (!found) return false;
        target = *std::move(found);
        return true;
    };
    [[maybe_unused]] const std::string_view text =
        value.is_string() ? std::string_view{value.get_string()} : "";
    if constexpr (std::is_same_v<T, Amount>) {
        return take(amount_from_json(value));
    } else if constexpr (std::is_same_v<T, TransactionId>) {
        return take(fixed_from_hex_reversed<TransactionId>(text));
    } else if constexpr (std::is_same_v<T, light::Link>) {
        return take(light::link_from_text(text));
    } else if constexpr (std::is_enum_v<T>) {
        for (target = T{}; target < last_of<T> && to_text(target) != text;)
            target = static_cast<T>(std::to_underlying(target) + 1);
        return to_text(target) == text;
    } else if constexpr (is_a<T, std::optional> || is_a<T, Omitted>) {
        return value.is_null() || read_message(value, target.emplace());
    } else if constexpr (is_a<T, std::vector>) {
        return array_in(value) != nullptr &&
               std::ranges::all_of(items_of(value), [&](const json::value& item) {
                   return read_message(item, target.emplace_back());
               });
    } else if constexpr (boost::describe::has_describe_members<T>::value) {
        bool fits = value.is_object();
        boost::mp11::mp_for_each<Members<T>>([&](auto member) {
            fits = fits && read_message(member_of(value, member.name), target.*member.pointer);
        });
        return fits;
    } else {
        return take(json::try_value_to<T>(value));
    }
}

}  // namespace bezant::rpc
