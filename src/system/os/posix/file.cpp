// SPDX-License-Identifier: Apache-2.0
#include "system/os/file.hpp"
#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>
#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <set>
#include <vector>
#ifdef __linux__
#include <sys/sysmacros.h>
#endif

namespace bezant::system {

File::~File() {
    const int error = errno;
    if (is_open()) close(descriptor_);
    errno = error;
}

File File::to_read(const std::filesystem::path& path) {
    return File{open(path.c_str(), O_RDONLY | O_CLOEXEC)};
}

File File::to_overwrite(const std::filesystem::path& path) {
    return File{open(path.c_str(), O_WRONLY | O_TRUNC | O_NOFOLLOW | O_CLOEXEC)};
}

File File::to_change(const std::filesystem::path& path) {
    return File{open(path.c_str(), O_WRONLY | O_NOFOLLOW | O_CLOEXEC)};
}

File File::make_private(const std::filesystem::path& path) {
    return File{
        open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_APPEND | O_CLOEXEC, S_IRUSR | S_IWUSR)};
}

File File::make_unique(std::filesystem::path& path) {
    std::string name = path.string() + ".XXXXXX";
    File file{mkostemp(name.data(), O_CLOEXEC)};  // mode 0600
    if (file.is_open()) path = name;
    return file;
}

File File::locked(const std::filesystem::path& path, bool may_create) {
    File file{
        open(path.c_str(), (may_create ? O_CREAT : 0) | O_RDONLY | O_CLOEXEC, S_IRUSR | S_IWUSR)};
    if (!file.is_open()) return file;
    if (flock(file.descriptor_, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK) return File{};
    // The last holder of the lock may have replaced or removed the file.
    struct stat held{};
    struct stat named{};
    if (fstat(file.descriptor_, &held) == 0 && stat(path.c_str(), &named) == 0 &&
        held.st_dev == named.st_dev && held.st_ino == named.st_ino)
        return file;
    errno = EWOULDBLOCK;
    return File{};
}

bool File::is_private() const {
    struct stat about{};
    return fstat(descriptor_, &about) == 0 && (about.st_mode & (S_IRWXG | S_IRWXO)) == 0;
}

bool File::take_owner_of(const std::filesystem::path& model) const {
    struct stat about{};
    if (geteuid() != 0 || stat(model.c_str(), &about) != 0) return true;
    // Some file systems give all files one owner.
    struct stat own{};
    if (fstat(descriptor_, &own) == 0 && own.st_uid == about.st_uid) return true;
    return fchown(descriptor_, about.st_uid, about.st_gid) == 0;
}

bool File::sync() const {
#ifdef F_FULLFSYNC  // on macOS, fsync leaves the bytes in the drive's cache
    if (fcntl(descriptor_, F_FULLFSYNC) == 0) return true;
#endif
    return fsync(descriptor_) == 0;
}

bool File::sync_data() const {
#ifdef __linux__
    return fdatasync(descriptor_) == 0;
#else
    return sync();
#endif
}

bool File::write_at(std::size_t offset, ByteView bytes) const {
    return lseek(descriptor_, static_cast<off_t>(offset), SEEK_SET) >= 0 &&
           write_all(descriptor_, bytes);
}

std::optional<std::size_t> read_some(int descriptor, std::span<Byte> buffer) {
    for (;;) {
        const ssize_t count = read(descriptor, buffer.data(), buffer.size());
        if (count >= 0) return static_cast<std::size_t>(count);
        if (errno != EINTR) return std::nullopt;
    }
}

bool write_all(int descriptor, ByteView bytes) {
    while (!bytes.empty()) {
        const ssize_t count = write(descriptor, bytes.data(), bytes.size());
        if (count < 0 && errno != EINTR) return false;
        if (count > 0) bytes = bytes.subspan(static_cast<std::size_t>(count));
    }
    return true;
}

bool can_replace_open_files() { return true; }

bool rename_file(const std::filesystem::path& from, const std::filesystem::path& to,
                 Existing existing) {
    if (existing == Existing::replace) return rename(from.c_str(), to.c_str()) == 0;
#ifdef RENAME_NOREPLACE
    if (renameat2(AT_FDCWD, from.c_str(), AT_FDCWD, to.c_str(), RENAME_NOREPLACE) == 0) return true;
    if (errno != EINVAL && errno != ENOSYS) return false;
#elif defined(RENAME_EXCL)
    if (renamex_np(from.c_str(), to.c_str(), RENAME_EXCL) == 0) return true;
    if (errno != ENOTSUP) return false;
#endif
    // NFS and some other file systems cannot do this in one step. A link does
    // not replace an existing file either.
    if (link(from.c_str(), to.c_str()) == 0) {
        (void)unlink(from.c_str());
        return true;
    }
    if (errno != EPERM && errno != ENOTSUP && errno != ENOSYS) return false;
    // exFAT through FUSE has no links, so an empty file claims the name first.
    const int claim = open(to.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, S_IRUSR | S_IWUSR);
    return claim >= 0 && close(claim) == 0 && rename(from.c_str(), to.c_str()) == 0;
}

bool sync_file(const std::filesystem::path& path) {
    const File file = File::to_read(path);
    return file.is_open() && (file.sync() || errno == EINVAL);
}

bool sync_folder(const std::filesystem::path& path) { return sync_file(path); }

bool make_own_folder(const std::filesystem::path& path) {
    return mkdir(path.c_str(), S_IRWXU) == 0;
}

std::string command_to_make_private(const std::filesystem::path& path) {
    return "chmod 600 " + path.string();
}

bool is_taken(const std::filesystem::path& path) {
    return faccessat(AT_FDCWD, path.c_str(), F_OK, AT_SYMLINK_NOFOLLOW) == 0;
}

bool may_write(const std::filesystem::path& path) { return access(path.c_str(), W_OK) == 0; }

FileStamp stamp_of(const std::filesystem::path& path) {
    struct stat about{};
    if (stat(path.c_str(), &about) != 0) return {};
#ifdef __APPLE__
    const timespec changed = about.st_ctimespec;
#else
    const timespec changed = about.st_ctim;
#endif
    return {static_cast<std::int64_t>(about.st_ino), changed.tv_sec, changed.tv_nsec};
}

BirthStamp birth_stamp_of(const std::filesystem::path& path) {
#ifdef STATX_BTIME
    struct statx facts{};
    if (statx(AT_FDCWD, path.c_str(), 0, STATX_INO | STATX_BTIME, &facts) == 0 &&
        (facts.stx_mask & STATX_BTIME) != 0)
        return {static_cast<std::int64_t>(facts.stx_ino),
                {facts.stx_btime.tv_sec, facts.stx_btime.tv_nsec}};
#endif
    return {stamp_of(path)[0]};
}

bool is_copy_with_old_time([[maybe_unused]] const std::filesystem::path& path) {
#ifdef STATX_BTIME
    struct stat about{};
    return stat(path.c_str(), &about) == 0 &&
           birth_stamp_of(path).time >
               decltype(BirthStamp::time){about.st_mtim.tv_sec, about.st_mtim.tv_nsec};
#else
    return false;
#endif
}

namespace {

/// Returns the folders in sysfs of the disks under a file system, as far as Linux names them.
std::set<std::filesystem::path> disks_under([[maybe_unused]] dev_t number,
                                            [[maybe_unused]] const std::filesystem::path& devices) {
    std::set<std::filesystem::path> disks;
#ifdef __linux__
    std::vector open{devices /
                     (std::to_string(major(number)) + ':' + std::to_string(minor(number)))};
    while (!open.empty()) {
        std::error_code error;
        std::filesystem::path device = std::filesystem::canonical(open.back(), error);
        open.pop_back();
        if (error) continue;
        if (is_taken(device / "partition")) device = device.parent_path();
        if (!disks.insert(device).second) continue;
        for (std::filesystem::directory_iterator each{device / "slaves", error};
             !error && each != std::filesystem::directory_iterator{}; each.increment(error))
            open.push_back(each->path());
    }
#endif
    return disks;
}

}  // namespace

bool is_same_device(const std::filesystem::path& one, const std::filesystem::path& other,
                    const std::filesystem::path& devices) {
    struct stat first{};
    struct stat second{};
    if (stat(one.c_str(), &first) != 0 || stat(other.c_str(), &second) != 0) return false;
    const std::set<std::filesystem::path> disks = disks_under(first.st_dev, devices);
    return first.st_dev == second.st_dev ||
           std::ranges::any_of(disks_under(second.st_dev, devices),
                               [&](const auto& disk) { return disks.contains(disk); });
}

}  // namespace bezant::system
