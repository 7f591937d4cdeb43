// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <span>
#include <string>
#include <string_view>

namespace bezant::sim {

/// Returns the known key that a user probably means by an unknown one: one that is spelt nearly
/// alike, or that ends with the same word or a synonym of it. Returns an empty text if there is
/// none.
[[nodiscard]] std::string guessed_key(std::string_view key, std::span<const std::string> known);

}  // namespace bezant::sim
