// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <filesystem>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "tests/torture/machine/scheduler.hpp"

namespace bezant::torture {

/// A file or folder: what is safely on the disk, and the changes since.
struct Inode {
    using Names = std::map<std::string, std::shared_ptr<Inode>>;
    /// A write, or without bytes a new length.
    struct Change {
        std::size_t offset = 0;
        std::string bytes{};
    };

    bool is_folder = false;
    std::string synced{};
    std::vector<Change> changes{};
    /// Of a folder: the names that are synced, and then those after each later change.
    std::vector<Names> versions{Names{}};
    /// In seconds. It outlasts a mount, unlike that of the real file.
    std::int64_t birth = ++births;
    static inline std::int64_t births = 0;

    void sync();
    /// The content that programs read.
    [[nodiscard]] std::string content() const;
};

/// The disk of a host. Programs work on real files, which stand for the system's cache. The disk
/// follows each change, so it knows what a loss of power may take back.
class Disk {
public:
    /// Each mount is a new folder whose name begins with `stem`.
    explicit Disk(std::filesystem::path stem) : stem_(std::move(stem)) {}

    /// Writes all files into a new folder. Libraries remember names and inodes of files that a
    /// crashed process had open, so no process gets those of an earlier one.
    void mount();
    [[nodiscard]] const std::filesystem::path& folder() const { return folder_; }
    /// Closes the files of a process that has ended, and checks that no change was missed.
    void unmount();
    /// Keeps nothing, the beginning, or some sectors of what a file has not synced, and the first
    /// few changes of a folder.
    void lose_power();

    // Paths are relative to the folder.
    [[nodiscard]] std::shared_ptr<Inode> find(const std::filesystem::path& path) const;
    /// Gives an inode a name; null removes the name.
    void name(const std::filesystem::path& path, std::shared_ptr<Inode> inode);
    void rename(const std::filesystem::path& from, const std::filesystem::path& to);
    /// Adds a synced file and the folders above it, or removes a file or folder, between two
    /// mounts.
    void put(const std::filesystem::path& path, std::optional<std::string> content);

    Time slow_until{};
    std::optional<std::size_t> room{};  ///< bytes until it is full
    bool fails_next_sync = false;
    bool has_failed = false;  ///< a call has got an error since the last mount

    /// The files that are open, by their real descriptors.
    std::map<int, std::shared_ptr<Inode>> open_files;

private:
    std::filesystem::path stem_;
    std::filesystem::path folder_;
    unsigned mounts_ = 0;
    std::shared_ptr<Inode> root_ = std::make_shared<Inode>(Inode{.is_folder = true});
};

}  // namespace bezant::torture
