// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <span>
#include <string_view>

#include "sim/scenario_file.hpp"

namespace bezant::cli::starter {

using sim::BuiltInFile;

/// Returns the handout and the starters, named by their paths in lab/: "python/node.py".
[[nodiscard]] std::span<const BuiltInFile> built_in_files();

/// Returns the text of the file with this path, or nothing.
[[nodiscard]] std::optional<std::string_view> built_in_file(std::string_view name);

}  // namespace bezant::cli::starter
