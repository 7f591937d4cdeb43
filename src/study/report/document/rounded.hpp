// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string>

#include "study/statistics/interval.hpp"

namespace bezant::report {

/// Writes a number with the digits that this interval supports: down to the second significant
/// digit of its half width. A number that would become 0 keeps its first digit. Without an
/// interval, or with one that has no width, it writes five significant digits, and all digits
/// before the point.
[[nodiscard]] std::string rounded_text(double value,
                                       const std::optional<statistics::Interval>& interval = {});

}  // namespace bezant::report
