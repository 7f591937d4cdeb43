// SPDX-License-Identifier: Apache-2.0
// A node gets a clock of its own from libfaketime, which reads the skew from a file in its folder.
#pragma once

#include <filesystem>

#include "core/base/error.hpp"
#include "sim/scenario.hpp"

namespace bezant::fleet {

[[nodiscard]] bool sets_clocks(const sim::Scenario& scenario);
/// Returns the library; nothing if it is not installed.
[[nodiscard]] std::optional<std::filesystem::path> clock_library();
/// Returns the words before a node's command that give it its own clock. The library must exist.
[[nodiscard]] std::vector<std::string> own_clock_words(const std::filesystem::path& folder);
/// Sets how far that clock is ahead, whether the node runs or not.
[[nodiscard]] Result<void> set_clock(const std::filesystem::path& folder, Duration skew);

}  // namespace bezant::fleet
