// SPDX-License-Identifier: Apache-2.0
// A library to be loaded before the C library (LD_PRELOAD). It simulates a full disk, or a file
// system with fewer features.
//
//  BEZANT_FULL_FOLDER       writes to files of this folder fail with ENOSPC ...
//  BEZANT_FULL_AFTER        ... after this number of successful writes
//  BEZANT_STICK             a folder whose writes fail, wait or are slow while a file with its name
//                           and the ending .is_full, .hangs or .is_slow exists
//  BEZANT_NO_RENAME_FLAGS   if set, renameat2 refuses all flags, as on NFS
//  BEZANT_FOLDER_SYNC_ERROR if set, fsync of a folder fails with this errno
#include <dlfcn.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <atomic>
#include <cerrno>
#include <climits>
#include <cstdlib>
#include <string>
#include <string_view>

namespace {

std::string setting(const char* name) {
    const char* const value = getenv(name);
    return value != nullptr ? value : "";
}

bool is_in_folder(int file, const std::string& folder) {
    if (folder.empty()) return false;
    std::string path(PATH_MAX, '\0');
    const std::string link = "/proc/self/fd/" + std::to_string(file);
    const ssize_t length = readlink(link.c_str(), path.data(), path.size());
    return length > 0 && std::string_view{path}.starts_with(folder + "/");
}

/// Whether a file is in the folder BEZANT_STICK, and that name with this ending exists.
bool is_on_stick_that(int file, const char* ending) {
    static const std::string stick = setting("BEZANT_STICK");
    return is_in_folder(file, stick) && access((stick + ending).c_str(), F_OK) == 0;
}

/// Whether this write must fail, because it goes to the full folder. Sets errno.
bool is_full(int file) {
    static std::atomic<long> left = atol(setting("BEZANT_FULL_AFTER").c_str());
    static const std::string folder = setting("BEZANT_FULL_FOLDER");
    while (is_on_stick_that(file, ".hangs")) usleep(10'000);
    if (is_on_stick_that(file, ".is_slow")) usleep(300'000);
    if (!is_on_stick_that(file, ".is_full") && (!is_in_folder(file, folder) || left-- > 0))
        return false;
    errno = ENOSPC;
    return true;
}

}  // namespace

extern "C" {

ssize_t write(int file, const void* bytes, std::size_t count) {
    return is_full(file) ? -1 : syscall(SYS_write, file, bytes, count);
}
ssize_t pwrite(int file, const void* bytes, std::size_t count, off_t offset) {
    return is_full(file) ? -1 : syscall(SYS_pwrite64, file, bytes, count, offset);
}
ssize_t pwrite64(int file, const void* bytes, std::size_t count, off_t offset)
    __attribute__((alias("pwrite")));

int fsync(int file) {
    static const int error = atoi(setting("BEZANT_FOLDER_SYNC_ERROR").c_str());
    struct stat about{};
    if (error != 0 && fstat(file, &about) == 0 && S_ISDIR(about.st_mode)) {
        errno = error;
        return -1;
    }
    return static_cast<int>(syscall(SYS_fsync, file));
}

int renameat2(int from_directory, const char* from, int to_directory, const char* to,
              unsigned flags) noexcept {
    if (flags != 0 && !setting("BEZANT_NO_RENAME_FLAGS").empty()) {
        errno = EINVAL;
        return -1;
    }
    return static_cast<int>(syscall(SYS_renameat2, from_directory, from, to_directory, to, flags));
}

}  // extern "C"
