// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <filesystem>
#include <optional>
#include <string_view>

#include "core/base/result.hpp"

namespace bezant::system {

/// Notes how the program was called, for `program_path`. To be called at the start, before there
/// are threads and before the working folder changes. `argv0` may be null.
void remember_program_name(const char* argv0);

/// The absolute path of the running program, without symbolic links. POSIX has no call for this:
/// where the system does not tell it, it is found by the remembered name.
[[nodiscard]] Result<std::filesystem::path> program_path();

/// The program that a shell starts for this name, without symbolic links. A name without a slash
/// is looked for in `folders`, which has the form of the variable PATH.
[[nodiscard]] std::optional<std::filesystem::path> find_program(std::string_view name,
                                                                std::string_view folders);

}  // namespace bezant::system
