// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <type_traits>

#include "core/base/check.hpp"
#include "sim/scenario/exercise/participant_values.hpp"
#include "sim/scenario/scenario_keys.hpp"
#include "sim/scenario/scenario_values.hpp"

// How the value of a key gets into its field, and out of it.

namespace bezant::sim {

inline constexpr Duration no_time{};
inline constexpr Duration ten_years = seconds(std::int64_t{86'400} * 3'650);

/// Stores a value in a field, which may have another integer type. The bounds of the key ensure
/// that the value fits.
template <class Field, class T>
void store(Field& field, T value) {
    if constexpr (std::is_integral_v<Field> && std::is_integral_v<T>)
        CHECK(static_cast<T>(static_cast<Field>(value)) == value,
              "a field holds all values of its key");
    field = static_cast<Field>(std::move(value));
}
template <class Field, class T>
void store(std::optional<Field>& field, T value) {
    store(field.emplace(), std::move(value));
}

/// Returns the same kind as one that is given the participants' names, which it ignores.
template <class T>
NamingKind<T> with_names(const ValueKind<T>& kind) {
    return {kind.type,
            [kind](const toml::node& node, const ParticipantLookup&) { return kind.read(node); },
            [kind](const T& value, const ParticipantLookup&) { return kind.write(value); }};
}
template <class T>
NamingKind<T> with_names(NamingKind<T> kind) {
    return kind;
}

/// Returns a function that writes the value of a key as TOML, or an empty text if it is not set.
/// `field_of` returns a reference to the key's field in a scenario or fault.
template <class Whole, class T, class FieldOf>
KeyWriter<Whole> writer(const NamingKind<T>& kind, FieldOf field_of) {
    return [kind, field_of](Whole& whole, const ParticipantLookup& names) -> std::string {
        using Field = std::remove_reference_t<std::invoke_result_t<FieldOf, Whole&>>;
        if constexpr (std::is_constructible_v<Field, std::nullopt_t>) {
            return field_of(whole) ? kind.write(T(*field_of(whole)), names) : std::string{};
        } else {
            return kind.write(static_cast<T>(field_of(whole)), names);
        }
    };
}

/// Returns a function that reads the value of a key into its field. The word "none" empties a field
/// that may be empty, so that a flag can take back what a file has set.
template <class Whole, class T, class FieldOf>
KeyReader<Whole> reader(const NamingKind<T>& kind, FieldOf field_of) {
    return [kind, field_of](Whole& whole, const toml::node& node,
                            const ParticipantLookup& names) -> Result<void> {
        using Field = std::remove_reference_t<std::invoke_result_t<FieldOf, Whole&>>;
        auto value = kind.read(node, names);
        if (value) {
            store(field_of(whole), *std::move(value));
            return {};
        }
        if constexpr (std::is_constructible_v<Field, std::nullopt_t>) {
            if (node.value<std::string_view>() == "none") {
                field_of(whole).reset();
                return {};
            }
        }
        return unexpected(value.error());
    };
}

/// Makes the entry of a key. `field_of` returns a reference to the key's field in a scenario. The
/// field may have another integer type than the key's kind of value, or be optional.
template <class Kind, class FieldOf>
KeyEntry key_entry(std::string_view path, const Kind& kind, FieldOf field_of,
                   std::string_view meaning) {
    const auto write = writer<Scenario>(with_names(kind), field_of);
    Scenario defaults;
    std::string default_text = write(defaults, ParticipantLookup{});
    if (default_text.empty()) default_text = unset_text;
    return {path, kind.type, meaning, default_text, reader<Scenario>(with_names(kind), field_of),
            write};
}

// This is a macro because a lambda cannot take the name of a field.
#define FIELD(field) ([](Scenario& scenario) -> auto& { return scenario.field; })

// The keys of mining_keys.cpp
[[nodiscard]] KeyEntry difficulty_entry();
[[nodiscard]] std::vector<KeyEntry> mining_keys();

}  // namespace bezant::sim
