// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <filesystem>
#include <optional>
#include <string>

#include "core/base/result.hpp"
#include "system/os/file.hpp"

namespace bezant::system {

/// A lock on a file against other processes. The system releases it when the process ends, however
/// that happens. Taking a lock that another process holds waits for up to one second, then fails.
class FileLock {
public:
    /// Locks a file in order to read it, change the content and replace it by write_private_file.
    /// Hold this lock only for a moment.
    [[nodiscard]] static Result<FileLock> to_change(const std::filesystem::path& path);

    /// Locks a file that this process goes on using while others may change its content. The lock
    /// is a file beside it, with `.lock` added to its name. In a folder that is not writable there
    /// is nothing to lock, since nobody can change the file either. The note is for `note_of_user`.
    [[nodiscard]] static Result<FileLock> to_use(const std::filesystem::path& path,
                                                 std::string_view note = {});
    /// Returns the note of the process that uses a file; nothing if none does.
    [[nodiscard]] static std::optional<std::string> note_of_user(const std::filesystem::path& path);

    FileLock(FileLock&& other) noexcept = default;
    FileLock& operator=(FileLock&&) = delete;
    ~FileLock();

private:
    explicit FileLock(File file, std::filesystem::path removed = {})
        : file_(std::move(file)), removed_(std::move(removed)) {}

    File file_;
    std::filesystem::path removed_;  ///< with the lock; may be empty
};

/// Returns advice that names another process which has this file open, and how to stop it. It is
/// empty if /proc shows none, as for the processes of other users.
[[nodiscard]] std::string advice_to_stop_user_of(const std::filesystem::path& path);

}  // namespace bezant::system
