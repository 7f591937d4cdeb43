// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>

#include "core/base/error.hpp"

namespace bezant::cli {

/// Explains why a program cannot be started, from the system's error number and a look at its file.
[[nodiscard]] Error start_error_of(const std::string& program, int number);

}  // namespace bezant::cli
