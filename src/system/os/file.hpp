// SPDX-License-Identifier: Apache-2.0
#pragma once

// Files, as far as systems differ. A function that fails sets errno.

#include <array>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include "core/base/bytes.hpp"

namespace bezant::system {

/// What to do if the file exists.
enum class Existing : std::uint8_t { replace, keep };

/// An open file without a buffer. No child process inherits it.
class File {
public:
    explicit File(int descriptor = -1) : descriptor_(descriptor) {}
    File(File&& other) noexcept : descriptor_(std::exchange(other.descriptor_, -1)) {}
    File& operator=(File&& other) noexcept {
        std::swap(descriptor_, other.descriptor_);
        return *this;
    }
    /// Leaves errno as it is.
    ~File();

    [[nodiscard]] static File to_read(const std::filesystem::path& path);
    /// Empties a file that exists. It follows no link.
    [[nodiscard]] static File to_overwrite(const std::filesystem::path& path);
    /// Opens a file that exists for `write_at`. It follows no link. Only for nodes, as are the two
    /// methods that it serves, so Windows has none of them.
    [[nodiscard]] static File to_change(const std::filesystem::path& path);
    /// Makes a new file that only this user can read.
    [[nodiscard]] static File make_private(const std::filesystem::path& path);
    /// Does the same, after it has added a random ending to the path.
    [[nodiscard]] static File make_unique(std::filesystem::path& path);
    /// Opens and locks a file, or fails with EWOULDBLOCK. Others can still read it. On a file
    /// system without locks every attempt succeeds.
    [[nodiscard]] static File locked(const std::filesystem::path& path, bool may_create);

    [[nodiscard]] bool is_open() const { return descriptor_ >= 0; }
    [[nodiscard]] int descriptor() const { return descriptor_; }
    /// Whether only its owner and the administrators can read it.
    [[nodiscard]] bool is_private() const;
    /// Gives the file to the owner of another one, if that exists and this user is root.
    [[nodiscard]] bool take_owner_of(const std::filesystem::path& model) const;
    /// Returns when the content would survive a power failure.
    [[nodiscard]] bool sync() const;
    /// Does the same, but saves the write of the file's times.
    [[nodiscard]] bool sync_data() const;
    [[nodiscard]] bool write_at(std::size_t offset, ByteView bytes) const;

private:
    int descriptor_;
};

/// Returns the number of bytes that were read, which is 0 at the end.
[[nodiscard]] std::optional<std::size_t> read_some(int descriptor, std::span<Byte> buffer);
[[nodiscard]] bool write_all(int descriptor, ByteView bytes);

/// Whether a file can be replaced or removed while it is open.
[[nodiscard]] bool can_replace_open_files();

/// Renames a file in one step. With `sync_folder` the new name survives a power failure.
[[nodiscard]] bool rename_file(const std::filesystem::path& from, const std::filesystem::path& to,
                               Existing existing);
/// Some file systems cannot sync, which is no error.
[[nodiscard]] bool sync_file(const std::filesystem::path& path);
[[nodiscard]] bool sync_folder(const std::filesystem::path& path);

/// Makes a folder that only this user can enter.
[[nodiscard]] bool make_own_folder(const std::filesystem::path& path);
/// Returns the command that closes a file to other users.
[[nodiscard]] std::string command_to_make_private(const std::filesystem::path& path);

/// Returns whether the name is taken, even by a link that leads nowhere.
[[nodiscard]] bool is_taken(const std::filesystem::path& path);
/// Whether this user may write a file, or make files in a folder.
[[nodiscard]] bool may_write(const std::filesystem::path& path);

/// Differs after a file was changed or replaced.
using FileStamp = std::array<std::int64_t, 3>;
[[nodiscard]] FileStamp stamp_of(const std::filesystem::path& path);

/// Differs for a copy of a file, and stays when its name, owner or rights change.
struct BirthStamp {
    std::int64_t inode = 0;
    /// In seconds and nanoseconds; 0 if the file system keeps no such time.
    std::pair<std::int64_t, std::int64_t> time{};

    [[nodiscard]] bool has_time() const { return time.first != 0; }
};

// Only for nodes, so Windows has none of these three.
[[nodiscard]] BirthStamp birth_stamp_of(const std::filesystem::path& path);
/// Whether a file was last written before its birth, as after `cp -a`, `tar` or `rsync -a`.
[[nodiscard]] bool is_copy_with_old_time(const std::filesystem::path& path);
/// Whether two files are on one file system, or on two that share a disk, as partitions and the
/// volumes of LVM or LUKS do. `devices` is where Linux lists its block devices by number.
[[nodiscard]] bool is_same_device(const std::filesystem::path& one,
                                  const std::filesystem::path& other,
                                  const std::filesystem::path& devices = "/sys/dev/block");

// These convert between a path and UTF-8. Code that Python loads must use them, because Python's
// process on Windows has a code page of its own.
[[nodiscard]] inline std::filesystem::path path_from_utf8(std::string_view text) {
    return std::u8string{text.begin(), text.end()};
}
[[nodiscard]] inline std::string utf8_of(const std::filesystem::path& path) {
    const std::u8string text = path.u8string();
    return {text.begin(), text.end()};
}

}  // namespace bezant::system
