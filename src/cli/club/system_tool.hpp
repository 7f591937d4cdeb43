// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <vector>

#include "core/base/result.hpp"

namespace bezant::cli {

/// Runs one of the system's programs to its end, and returns its standard output. An error has the
/// command and the last line that the program has complained with, and no advice.
[[nodiscard]] Result<std::string> run_tool(const std::vector<std::string>& command);

/// Runs a program through sudo, which may ask for a password at the terminal. It says so first.
[[nodiscard]] bool run_with_sudo(const std::vector<std::string>& command);

}  // namespace bezant::cli
