// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "sim/summary.hpp"

namespace bezant::sim {

/// Returns a figure of a built-in attack. Its words are in study/report/measure_table.cpp.
template <class Number>
[[nodiscard]] AttackOutcome::Figure figure_named(const char* name, Number value,
                                                 std::optional<double> theory = {}) {
    return {name, {}, static_cast<double>(value), theory};
}

}  // namespace bezant::sim
