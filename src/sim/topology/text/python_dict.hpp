// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <string_view>

namespace bezant::sim {

/// Rewrites a dict of Python as JSON. Names in single quotes and keys that are numbers get double
/// quotes; comments and commas before a closing bracket are removed. JSON stays as it is.
[[nodiscard]] std::string json_from_python_dict(std::string_view text);

}  // namespace bezant::sim
