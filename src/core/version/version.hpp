// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string_view>

namespace bezant {

/// Returns the program's version: its release and the sources that it was built from, such as
/// "0.5.0+0123456789" (docs/stability.md, "Versions"). It has at most 64 characters. The build
/// writes the definition (cmake/write_version.cmake).
[[nodiscard]] std::string_view program_version();

}  // namespace bezant
