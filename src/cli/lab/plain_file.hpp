// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <filesystem>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"

namespace bezant::cli {

/// Writes a file in place. Unlike system::write_file it touches no other name, so the file may be a
/// pipe or a device, or the only writable one in its folder.
[[nodiscard]] Result<void> write_plain_file(const std::filesystem::path& path, ByteView bytes);

/// Whether a second write would replace the first: the path names a regular file, or none yet.
[[nodiscard]] bool is_rewritable(const std::filesystem::path& path);

/// Checks that write_plain_file could open the file, and changes nothing.
[[nodiscard]] Result<void> check_plain_file(const std::filesystem::path& path);

}  // namespace bezant::cli
