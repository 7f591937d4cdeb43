// SPDX-License-Identifier: Apache-2.0
#include "system/file_lock.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <chrono>
#include <climits>
#include <cstring>
#include <thread>
#include <tuple>
#include <utility>
#include <vector>

#include "system/files.hpp"
#include "system/private_file.hpp"

namespace bezant::system {

namespace {

constexpr int tries_max = 100;
constexpr std::chrono::milliseconds between_tries{10};

Error taken_error(const std::filesystem::path& path, const char* by_whom) {
    return environment_error(path.string() + by_whom, "end that program, or choose another file");
}

/// A process may end meanwhile, so an error only ends the list.
std::vector<std::filesystem::path> readable_entries(const std::filesystem::path& folder) {
    std::vector<std::filesystem::path> entries;
    std::error_code error;
    for (std::filesystem::directory_iterator each{folder, error}, end; !error && each != end;
         each.increment(error))
        entries.push_back(each->path());
    return entries;
}

}  // namespace

std::string advice_to_stop_user_of(const std::filesystem::path& path) {
    std::error_code error;
    const auto file = std::filesystem::canonical(path, error);
    if (error) return {};
    for (const auto& process : readable_entries("/proc")) {
        const std::string id = process.filename();
        if (id.find_first_not_of("0123456789") != id.npos || id == std::to_string(getpid()))
            continue;
        for (const auto& open : readable_entries(process / "fd")) {
            if (std::filesystem::read_symlink(open, error) == file)
                return fmt::format(
                    "that is process {0}, and 'kill {0}' stops it safely (after Ctrl+Z, type fg)",
                    id);
        }
    }
    return {};
}

FileLock::FileLock(int descriptor, std::filesystem::path path)
    : descriptor_(descriptor), path_(std::move(path)) {}

FileLock::FileLock(FileLock&& other) noexcept
    : descriptor_(std::exchange(other.descriptor_, -1)),
      path_(std::move(other.path_)),
      removes_file_(other.removes_file_) {}

FileLock::~FileLock() {
    if (descriptor_ < 0) return;
    if (removes_file_) (void)unlink(path_.c_str());
    close(descriptor_);
}

/// Returns whether the locked file is still the one of this name. After waiting for the lock, the
/// file may have been replaced or removed.
bool FileLock::is_of_named_file() const {
    struct stat held{};
    struct stat named{};
    return fstat(descriptor_, &held) == 0 && stat(path_.c_str(), &named) == 0 &&
           held.st_dev == named.st_dev && held.st_ino == named.st_ino;
}

Result<FileLock, int> FileLock::try_once(const std::filesystem::path& path, int flags) {
    FileLock lock{open(path.c_str(), flags | O_RDONLY | O_CLOEXEC, S_IRUSR | S_IWUSR), path};
    if (lock.descriptor_ < 0) return unexpected{errno};
    // On a file system without locks every attempt succeeds.
    const bool is_taken = flock(lock.descriptor_, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK;
    if (is_taken || !lock.is_of_named_file()) return unexpected{EWOULDBLOCK};
    return lock;
}

Result<FileLock, int> FileLock::wait_for(const std::filesystem::path& path, int flags) {
    for (int tries = 1;; ++tries) {
        auto lock = try_once(path, flags);
        if (lock || lock.error() != EWOULDBLOCK || tries == tries_max) return lock;
        std::this_thread::sleep_for(between_tries);
    }
}

Result<FileLock> FileLock::to_change(const std::filesystem::path& path) {
    auto lock = wait_for(path, 0);
    if (lock) return *std::move(lock);
    if (lock.error() == EWOULDBLOCK)
        return unexpected{taken_error(path, " is being changed by another program")};
    return unexpected{
        environment_error("cannot read " + path.string() + ": " + std::strerror(lock.error()),
                          "check that the file exists and that you may read it")};
}

std::optional<std::string> FileLock::note_of_user(const std::filesystem::path& path) {
    const std::filesystem::path beside = resolve_links(path) += ".lock";
    if (const auto lock = try_once(beside, 0); lock || lock.error() != EWOULDBLOCK)
        return std::nullopt;
    const Bytes note = read_file(beside, PATH_MAX).value_or(Bytes{});
    return std::string{note.begin(), note.end()};
}

Result<FileLock> FileLock::to_use(const std::filesystem::path& path, std::string_view note) {
    std::filesystem::path beside = resolve_links(path);
    beside += ".lock";
    auto lock = wait_for(beside, O_CREAT);
    if (!lock && lock.error() == EWOULDBLOCK) {
        Error error = taken_error(path, " is in use by another node");
        if (const auto user = advice_to_stop_user_of(beside); !user.empty()) error.advice = user;
        return unexpected{error};
    }
    if (!lock) return FileLock{-1, {}};
    lock->removes_file_ = true;
    // Without the note, a command must be told where the user of the file is.
    if (const int file = open(beside.c_str(), O_WRONLY | O_TRUNC | O_NOFOLLOW | O_CLOEXEC);
        file >= 0) {
        if (!note.empty()) std::ignore = write(file, note.data(), note.size());
        close(file);
    }
    return *std::move(lock);
}

}  // namespace bezant::system
