// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <filesystem>
#include <memory>
#include <optional>
#include <string>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/crypto/secret.hpp"
#include "system/os/file.hpp"

namespace bezant::system {

/// Makes a folder that only this user can enter, with its parents, unless it exists. When this
/// succeeds, the folder is on the disk.
[[nodiscard]] Result<void> make_private_folder(const std::filesystem::path& folder);

/// Makes a folder private if all users may use it, as after a restore that has lost the modes.
/// Access for its group alone stays. A file system without modes is left as it is.
void close_to_others(const std::filesystem::path& folder);

/// Renames a folder within its parent. When this succeeds, the new name is on the disk.
[[nodiscard]] Result<void> rename_folder(const std::filesystem::path& from,
                                         const std::filesystem::path& to);

/// Reads a file of at most `bytes_max` bytes. Returns nothing if it does not exist. A file that
/// other users can read is refused, because its secret may have leaked.
[[nodiscard]] Result<std::optional<SecretBuffer>> read_private_file(
    const std::filesystem::path& path, std::size_t bytes_max);

/// Writes a file that only this user can read. When this succeeds, the whole file is on the disk;
/// otherwise the old file is unchanged. To achieve this, a new file is written beside it, flushed
/// and renamed. With `Existing::keep`, an existing name is refused, even if it appears in the
/// meantime. If the file `owned_like` exists, root gives the new one its owner, so that it takes no
/// file away from a service.
[[nodiscard]] Result<void> write_private_file(const std::filesystem::path& path, ByteView bytes,
                                              Existing existing = Existing::replace,
                                              const std::filesystem::path& owned_like = {});

/// A new file that only this user can read, and to which bytes are appended.
class PrivateStream {
public:
    /// A name that is taken is refused.
    [[nodiscard]] static Result<PrivateStream> make(const std::filesystem::path& path);

    /// Appends bytes. When this succeeds, they survive the end of this process, but not a power
    /// failure. Otherwise some of them may have been written, and the error says why not all.
    [[nodiscard]] Result<void> append(ByteView bytes);

private:
    explicit PrivateStream(File file) : file_(std::move(file)) {}

    File file_;
};

/// Follows symbolic links to the file that is to be written, whether it exists or not.
/// write_private_file would replace the link itself.
[[nodiscard]] std::filesystem::path resolve_links(std::filesystem::path path);

}  // namespace bezant::system
