// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/json/value_to.hpp>
#include <limits>

#include "core/text/message.hpp"

namespace bezant {

/// The largest whole number that is exact in JSON, and in the page.
inline constexpr std::uint64_t exact_number_max = (std::uint64_t{1} << 53U) - 1;

/// Returns a number that is whole, also if it is written as 1.0 or 1e3, and at most `max`.
[[nodiscard]] std::optional<std::uint64_t> whole_number_in(const json::value& value,
                                                           std::uint64_t max);
/// Makes integers of all such numbers in a value. `read_message` takes only integers, so that a
/// phone need not load a parser of fractions.
void make_integers(json::value& value);
/// Returns a number of seconds from 0 to ten years.
[[nodiscard]] std::optional<Duration> seconds_in(const json::value& value);

/// The first value of a message that has another form than its member.
struct Misfit {
    std::string member{};          ///< the innermost one; empty if the whole is no object
    std::string expected{};        ///< such as "a text"; empty as long as all values fit
    bool has_broken_list = false;  ///< this or a later misfit is an item of a list

    /// These keep an earlier misfit, and return false.
    bool expect(std::string_view form);
    bool expect_at_most(std::uint64_t max);
    bool expect_one_of(std::span<const std::string_view> words);
    /// Of two misfits of a variant's alternatives, keeps that of the one whose `kind` has fitted.
    void merge(const Misfit& other);
};

/// Returns the error for a member of a message, which is called such as "the request". Without a
/// member, it says that the message is no object.
[[nodiscard]] unexpected<Error> invalid_member(std::string_view message, std::string_view member,
                                               std::string_view expected);

/// Reads a number, a text or another value without parts. If it does not fit, `target` stays as it
/// is. For a further type, declare a function `from_text` that returns a std::optional.
template <Dialect dialect, class T>
bool read_scalar(const json::value& value, T& target, Misfit& misfit) {
    [[maybe_unused]] const auto take = [&](const auto& found, std::string_view form) {
        if (found) target = T(*found);
        return found || misfit.expect(form);
    };
    if constexpr (WrapsInteger<T> && dialect == Dialect::page) {
        return read_scalar<dialect>(value, target.value, misfit);
    } else if constexpr (std::is_same_v<T, Amount>) {
        return take(amount_from_json(value), "an amount");
    } else if constexpr (std::is_same_v<T, Duration>) {
        return take(seconds_in(value), "a number of seconds");
    } else if constexpr (std::is_same_v<T, double>) {
        return take(double_from_json(value), "a number");
    } else if constexpr (std::is_same_v<T, bool>) {
        return take(value.if_bool(), "true or false");
    } else if constexpr (std::is_integral_v<T>) {
        constexpr auto max =
            std::min<std::uint64_t>(std::numeric_limits<T>::max(),
                                    dialect == Dialect::page ? exact_number_max : UINT64_MAX);
        const auto number = json::try_value_to<T>(value);
        if (!number || std::cmp_greater(*number, max)) return misfit.expect_at_most(max);
        return take(number, {});
    } else {
        const std::string_view text = value.is_string() ? std::string_view{value.get_string()} : "";
        if constexpr (std::is_same_v<T, std::string>) {
            return take(value.if_string(), "a text");
        } else if constexpr (requires { T::words; }) {
            if (std::ranges::count(T::words, text) == 0) return misfit.expect_one_of(T::words);
            return take(&text, {});
        } else if constexpr (std::is_enum_v<T>) {
            T each{};
            while (each < last_of<T> && to_text(each) != text)
                each = static_cast<T>(std::to_underlying(each) + 1);
            return take(to_text(each) == text ? &each : nullptr, "a known word");
        } else {
            return take(from_text(text, std::type_identity<T>{}), "a valid text");
        }
    }
}

/// Reads what `message_json` writes, and returns whether all of it has that form. It skips unknown
/// members, and goes on after one that does not fit. A list with such an item stays empty.
/// Only a std::optional or an Omitted may be missing, and from a page also a list.
template <Dialect dialect = Dialect::rpc, class T>
bool read_message(const json::value& value, T& target, Misfit& misfit) {
    if constexpr (is_a<T, Written>) {
        target.json = value;
        return true;
    } else if constexpr (HasMembers<T>) {
        bool fits = value.is_object();
        if (!fits) return misfit.expect("an object");
        for_each_member<T>([&](const char* name, auto member) {
            std::string key = name_in(dialect, name);
            if (read_message<dialect>(member_of(value, key), target.*member, misfit)) return;
            fits = false;
            if (misfit.member.empty()) misfit.member = std::move(key);
        });
        return fits;
    } else if constexpr (is_a<T, Joined>) {
        const bool fits = read_message<dialect>(value, target.first, misfit);
        return read_message<dialect>(value, target.second, misfit) && fits;
    } else if constexpr (is_a<T, std::optional> || is_a<T, Omitted>) {
        if (value.is_null() || read_message<dialect>(value, target.emplace(), misfit)) return true;
        target.reset();
        return false;
    } else if constexpr (is_a<T, std::variant>) {
        bool fits = false;
        Misfit nearest;
        boost::mp11::mp_for_each<T>([&]<class Alternative>(const Alternative& /*empty*/) {
            Misfit own;
            fits =
                fits || read_message<dialect>(value, target.template emplace<Alternative>(), own);
            nearest.merge(own);
        });
        if (!fits && misfit.expected.empty()) misfit = std::move(nearest);
        return fits;
    } else if constexpr (is_a<T, std::pair>) {
        const auto items = items_of(value);
        if (items.size() != 2) return misfit.expect("a pair");
        return read_message<dialect>(items[0], target.first, misfit) &&
               read_message<dialect>(items[1], target.second, misfit);
    } else if constexpr (is_a<T, std::vector>) {
        if (array_in(value) == nullptr && (dialect == Dialect::rpc || !value.is_null()))
            return misfit.expect("a list");
        for (const json::value& item : items_of(value)) {
            if (read_message<dialect>(item, target.emplace_back(), misfit)) continue;
            target.clear();
            misfit.has_broken_list = true;
            return false;
        }
        return true;
    } else {
        return read_scalar<dialect>(value, target, misfit);
    }
}

/// Reads a page's message, or says which member is wrong. `name` is how the error calls the whole.
template <class T>
[[nodiscard]] Result<T> checked_message(Result<json::value> value, std::string_view name) {
    if (!value) return unexpected(value.error());
    make_integers(*value);
    T message{};
    Misfit misfit;
    if (read_message<Dialect::page>(*value, message, misfit)) return message;
    return invalid_member(name, misfit.member, misfit.expected);
}

/// Reads a page's message. A member that is missing or wrong keeps its default.
template <class T>
[[nodiscard]] T lenient_message(const json::value& value) {
    T message{};
    Misfit ignored;
    read_message<Dialect::page>(value, message, ignored);
    return message;
}

}  // namespace bezant
