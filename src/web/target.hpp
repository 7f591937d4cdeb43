// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <string_view>

#include "web/recording.hpp"

namespace bezant::web {

/// A target such as "/api/run?run=3" without what follows the question mark.
[[nodiscard]] std::string_view path_of(std::string_view target);
/// The value of a parameter of the target; empty if it has none. Nothing is decoded: values are
/// numbers and names.
[[nodiscard]] std::string_view parameter_of(std::string_view target, std::string_view name);
/// The same as a number; 0 for anything else.
[[nodiscard]] std::uint64_t number_of(std::string_view target, std::string_view name);
/// How much of a run the page has that asks for this target.
[[nodiscard]] Seen seen_in(std::string_view target);

}  // namespace bezant::web
