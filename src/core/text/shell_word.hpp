// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace bezant {

enum class Shell : std::uint8_t { posix, windows };

#ifdef _WIN32
inline constexpr Shell own_shell = Shell::windows;
#else
inline constexpr Shell own_shell = Shell::posix;
#endif

/// A word as a shell reads it: in quotes if it needs them. On Windows that is PowerShell; cmd.exe
/// reads it alike unless it has $, ` or %.
[[nodiscard]] std::string shell_word(std::string_view word, Shell shell = own_shell);

}  // namespace bezant
