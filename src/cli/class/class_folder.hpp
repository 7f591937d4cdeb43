// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <filesystem>
#include <optional>

#include "class/room/room.hpp"
#include "system/file_lock.hpp"
#include "system/private_file.hpp"

namespace bezant::cli {

/// The files of a class: `class.json`, and a journal for each start of the program. One program at
/// a time can use them.
class ClassFolder {
public:
    /// Makes the folder if it does not exist.
    [[nodiscard]] static Result<ClassFolder> open(const std::filesystem::path& folder);
    /// Makes a folder with this class, which has not started.
    [[nodiscard]] static Result<void> make(const std::filesystem::path& folder,
                                           const web::ClassState& state);

    /// Nothing if the folder has no class yet.
    [[nodiscard]] Result<std::optional<web::ClassState>> state() const;
    /// Repeats all journals. The last line of each may be incomplete: it is skipped, since nothing
    /// that followed from it was sent.
    [[nodiscard]] Result<void> replay(web::Room& room);
    [[nodiscard]] Result<void> write(const web::RoomOutput& output);

private:
    ClassFolder(std::filesystem::path folder, system::FileLock lock)
        : folder_(std::move(folder)), lock_(std::move(lock)) {}

    [[nodiscard]] std::filesystem::path journal_path() const;

    std::filesystem::path folder_;
    system::FileLock lock_;
    unsigned journal_number_ = 1;
    std::optional<system::PrivateStream> journal_;
};

}  // namespace bezant::cli
