// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string_view>

#include "core/base/result.hpp"
#include "study/sweep/plan_axes.hpp"

namespace bezant::sweep {

/// Reads the value of the flag --grid, "KEY=VALUE,VALUE,…", as a table with one key and its list.
/// Values are written as in TOML, but quotes may be left out. A whole list or range of TOML is also
/// accepted. Whether the scenario has the key is not checked.
[[nodiscard]] Result<toml::table> grid_table_of(std::string_view flag);

}  // namespace bezant::sweep
