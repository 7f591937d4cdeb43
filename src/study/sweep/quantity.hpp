// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <toml++/toml.h>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "core/base/result.hpp"

namespace bezant::sweep {

/// A type of scenario keys whose values are whole numbers of a smallest unit, so that ranges are
/// possible.
struct Quantity {
    /// Reads a value, in smallest units. The error says what to write instead.
    std::function<Result<std::int64_t>(const toml::node&)> read;
    std::function<std::string(std::int64_t)> write;  ///< the value in TOML
    /// The value as it is stored in results.
    std::function<std::variant<std::int64_t, double, std::string>(std::int64_t)> store;
};

/// The quantity for the name of a type in ScenarioKey. Nothing for texts, lists and Booleans.
[[nodiscard]] std::optional<Quantity> quantity_of(std::string_view type);

}  // namespace bezant::sweep
