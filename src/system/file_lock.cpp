// SPDX-License-Identifier: Apache-2.0
#include "system/file_lock.hpp"

#include <fmt/format.h>

#include <cerrno>
#include <chrono>
#include <cstring>
#include <thread>
#include <tuple>
#include <utility>
#include <vector>

#include "system/files.hpp"
#include "system/private_file.hpp"

namespace bezant::system {

namespace {

constexpr std::size_t note_bytes_max = 4'096;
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

Result<File, int> wait_for_lock(const std::filesystem::path& path, bool may_create) {
    for (int tries = 1;; ++tries) {
        if (File file = File::locked(path, may_create); file.is_open()) return file;
        if (errno != EWOULDBLOCK || tries == tries_max) return unexpected{errno};
        std::this_thread::sleep_for(between_tries);
    }
}

}  // namespace

std::string advice_to_stop_user_of(const std::filesystem::path& path) {
    std::error_code error;
    const auto file = std::filesystem::canonical(path, error);
    if (error) return {};
    const std::string own_id = std::filesystem::read_symlink("/proc/self", error).string();
    for (const auto& process : readable_entries("/proc")) {
        const std::string id = process.filename().string();
        if (id.find_first_not_of("0123456789") != id.npos || id == own_id) continue;
        for (const auto& open : readable_entries(process / "fd")) {
            if (std::filesystem::read_symlink(open, error) == file)
                return fmt::format(
                    "that is process {0}, and 'kill {0}' stops it safely (after Ctrl+Z, type fg)",
                    id);
        }
    }
    return {};
}

FileLock::~FileLock() {
    std::error_code ignored;
    if (file_.is_open() && !removed_.empty()) std::filesystem::remove(removed_, ignored);
}

Result<FileLock> FileLock::to_change(const std::filesystem::path& path) {
    auto lock = can_replace_open_files()
                    ? wait_for_lock(path, false)
                    : wait_for_lock(resolve_links(path) += ".change.lock", true);
    if (lock) return FileLock{*std::move(lock)};
    if (lock.error() == EWOULDBLOCK)
        return unexpected{taken_error(path, " is being changed by another program")};
    return unexpected{
        environment_error("cannot read " + path.string() + ": " + std::strerror(lock.error()),
                          "check that the file exists and that you may read it")};
}

std::optional<std::string> FileLock::note_of_user(const std::filesystem::path& path) {
    const std::filesystem::path beside = resolve_links(path) += ".lock";
    if (File::locked(beside, false).is_open() || errno != EWOULDBLOCK) return std::nullopt;
    const Bytes note = read_file(beside, note_bytes_max).value_or(Bytes{});
    return std::string{note.begin(), note.end()};
}

Result<FileLock> FileLock::to_use(const std::filesystem::path& path, std::string_view note) {
    std::filesystem::path beside = resolve_links(path);
    beside += ".lock";
    auto lock = wait_for_lock(beside, true);
    if (!lock && lock.error() == EWOULDBLOCK) {
        Error error = taken_error(path, " is in use by another node");
        if (const auto user = advice_to_stop_user_of(beside); !user.empty()) error.advice = user;
        return unexpected{error};
    }
    if (!lock) return FileLock{File{}};
    // Without the note, a command must be told where the user of the file is.
    if (const File file = File::to_overwrite(beside); file.is_open())
        std::ignore = write_all(file.descriptor(), as_bytes(note));
    return FileLock{*std::move(lock), can_replace_open_files() ? beside : ""};
}

}  // namespace bezant::system
