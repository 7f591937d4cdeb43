// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <string>

namespace bezant::report {

/// Returns a bar for a value, whose length is in proportion: the largest value fills `columns`.
/// Bars have a precision of an eighth of a column; without Unicode they consist of number signs. A
/// value above 0 always has a visible bar.
[[nodiscard]] std::string bar_text(std::size_t value, std::size_t largest, std::size_t columns,
                                   bool unicode);

}  // namespace bezant::report
