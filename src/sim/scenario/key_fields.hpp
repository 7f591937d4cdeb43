// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <type_traits>

#include "core/base/check.hpp"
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

/// Returns a function that writes the value of a key as TOML, or an empty text if it is not set.
/// `field_of` returns a reference to the key's field in a scenario or fault.
template <class Whole, class T, class FieldOf>
std::function<std::string(Whole&)> writer(const ValueKind<T>& kind, FieldOf field_of) {
    return [kind, field_of](Whole& whole) -> std::string {
        using Field = std::remove_reference_t<std::invoke_result_t<FieldOf, Whole&>>;
        if constexpr (std::is_constructible_v<Field, std::nullopt_t>) {
            return field_of(whole) ? kind.write(T{*field_of(whole)}) : std::string{};
        } else {
            return kind.write(static_cast<T>(field_of(whole)));
        }
    };
}

/// Returns a function that reads the value of a key into its field. The word "none" empties a field
/// that may be empty, so that a flag can take back what a file has set.
template <class Whole, class T, class FieldOf>
std::function<Result<void>(Whole&, const toml::node&)> reader(const ValueKind<T>& kind,
                                                              FieldOf field_of) {
    return [kind, field_of](Whole& whole, const toml::node& node) -> Result<void> {
        using Field = std::remove_reference_t<std::invoke_result_t<FieldOf, Whole&>>;
        auto value = kind.read(node);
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

}  // namespace bezant::sim
