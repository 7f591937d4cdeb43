// SPDX-License-Identifier: Apache-2.0
// Calls of the C library that change files. They change the real file and tell the host's disk.
#include <fcntl.h>
#include <linux/stat.h>
#include <sys/uio.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <utility>

#include "core/base/check.hpp"
#include "tests/torture/machine/descriptors.hpp"
#include "tests/torture/machine/disk.hpp"
#include "tests/torture/machine/replace.hpp"

namespace bezant::torture {

namespace {

namespace fs = std::filesystem;

Disk* this_disk() { return running == nullptr ? nullptr : this_host().disk; }

/// Returns the path within the disk, or nothing if it is elsewhere.
std::optional<fs::path> on_disk(std::string_view path) {
    const Disk* const disk = this_disk();
    if (disk == nullptr || !path.starts_with(disk->folder().native())) return std::nullopt;
    const InMachine in_machine;
    return fs::path{path.substr(disk->folder().native().size())}.relative_path().lexically_normal();
}

Inode* file_at(int number) {
    Disk* const disk = this_disk();
    if (disk == nullptr) return nullptr;
    const auto found = disk->open_files.find(number);
    return found == disk->open_files.end() ? nullptr : found->second.get();
}

/// Comes before each change, which may be slow, or be where the process crashes.
void use_disk(Step kind = Step::of_disk) {
    const Duration when_slow = milliseconds(kind == Step::before_sync ? 300 : 20);
    if (this_disk()->slow_until > now()) sleep_for(luck().exponential(when_slow));
    step(kind);
}

int disk_failed(int error) {
    this_disk()->has_failed = true;
    return failed(error);
}

bool is_full() { return this_disk()->room == 0U; }

void note_open(const fs::path& path, int number, bool is_emptied) {
    const InMachine in_machine;
    Disk& disk = *this_disk();
    if (!disk.find(path)) disk.name(path, std::make_shared<Inode>());
    const auto& inode = disk.open_files[number] = disk.find(path);
    if (is_emptied) inode->changes.push_back({});
}

/// Carries out a call that names a file, and tells the disk if it succeeds.
template <class Real, class Note>
int change_named(const char* name, const Real& real, const Note& note) {
    const auto path = on_disk(name);
    if (!path) return real();
    use_disk();
    if (real() != 0) return -1;
    const InMachine in_machine;
    note(*this_disk(), *path);
    return 0;
}

void note_removal(Disk& disk, const fs::path& path) { disk.name(path, nullptr); }

/// `real` writes so many bytes, and returns where they begin.
template <class Real>
ssize_t write_to(Inode& file, const char* bytes, std::size_t count, const Real& real) {
    if (count == 0) return 0;
    use_disk();
    if (is_full()) return disk_failed(ENOSPC);
    if (auto& room = this_disk()->room) *room -= count = std::min(count, *room);
    const InMachine in_machine;
    file.changes.push_back({static_cast<std::size_t>(real(count)), {bytes, count}});
    return static_cast<ssize_t>(count);
}

void check_written(ssize_t written, std::size_t count) {
    CHECK(std::cmp_equal(written, count), "the real disk has room");
}

}  // namespace

BEZANT_REPLACE(int, open, (const char* name, int flags, mode_t mode)) {
    const auto path = on_disk(name);
    if (path && (flags & (O_CREAT | O_TRUNC)) != 0) {
        use_disk();
        if (is_full() && !this_disk()->find(*path)) return disk_failed(ENOSPC);
    }
    const int number = BEZANT_REAL(open)(name, flags, mode);
    if (path && number >= 0) note_open(*path, number, (flags & O_TRUNC) != 0);
    return number;
}

BEZANT_REPLACE(int, open64, (const char* name, int flags, mode_t mode)) {
    return replaced_open(name, flags, mode);
}

BEZANT_REPLACE(int, mkostemp, (char* name, int flags)) {
    if (!on_disk(name)) return BEZANT_REAL(mkostemp)(name, flags);
    for (char& letter : std::span{name, std::strlen(name)}.last(6))
        letter = static_cast<char>('a' + luck().below(26));
    return replaced_open(name, O_RDWR | O_CREAT | O_EXCL | flags, S_IRUSR | S_IWUSR);
}

BEZANT_REPLACE(int, close, (int number)) {
    if (descriptor_at(number) != nullptr) {
        close_descriptor(number);
        return 0;
    }
    if (Disk* const disk = this_disk()) disk->open_files.erase(number);
    return BEZANT_REAL(close)(number);
}

// A stream of C++ opens its file in this way, and then writes to the descriptor.
BEZANT_REPLACE(std::FILE*, fopen64, (const char* name, const char* mode)) {
    if (!on_disk(name) || mode[0] == 'r') return BEZANT_REAL(fopen64)(name, mode);
    const int flags = O_WRONLY | O_CREAT | (mode[0] == 'a' ? O_APPEND : O_TRUNC);
    const int number = replaced_open(name, flags, S_IRUSR | S_IWUSR);
    return number < 0 ? nullptr : fdopen(number, mode);
}

BEZANT_REPLACE(int, fclose, (std::FILE * file)) {
    if (Disk* const disk = this_disk()) disk->open_files.erase(fileno(file));
    return BEZANT_REAL(fclose)(file);
}

BEZANT_REPLACE(ssize_t, write, (int number, const char* bytes, std::size_t count)) {
    if (descriptor_at(number) != nullptr) return static_cast<ssize_t>(count);
    Inode* const file = file_at(number);
    if (file == nullptr) return BEZANT_REAL(write)(number, bytes, count);
    return write_to(*file, bytes, count, [&](std::size_t fitting) {
        check_written(BEZANT_REAL(write)(number, bytes, fitting), fitting);
        return lseek(number, 0, SEEK_CUR) - static_cast<off_t>(fitting);
    });
}

BEZANT_REPLACE(ssize_t, writev, (int number, const iovec* parts, int count)) {
    std::string bytes;
    for (const iovec& part : std::span{parts, static_cast<std::size_t>(count)})
        bytes.append(static_cast<const char*>(part.iov_base), part.iov_len);
    return replaced_write(number, bytes.data(), bytes.size());
}

BEZANT_REPLACE(ssize_t, pwrite, (int number, const char* bytes, std::size_t count, off_t offset)) {
    Inode* const file = file_at(number);
    if (file == nullptr) return BEZANT_REAL(pwrite)(number, bytes, count, offset);
    return write_to(*file, bytes, count, [&](std::size_t fitting) {
        check_written(BEZANT_REAL(pwrite)(number, bytes, fitting, offset), fitting);
        return offset;
    });
}

BEZANT_REPLACE(ssize_t, pwrite64,
               (int number, const char* bytes, std::size_t count, off_t offset)) {
    return replaced_pwrite(number, bytes, count, offset);
}

BEZANT_REPLACE(int, ftruncate, (int number, off_t length)) {
    if (Inode* const file = file_at(number)) {
        use_disk();
        const InMachine in_machine;
        file->changes.push_back({.offset = static_cast<std::size_t>(length)});
    }
    return BEZANT_REAL(ftruncate)(number, length);
}

BEZANT_REPLACE(int, ftruncate64, (int number, off_t length)) {
    return replaced_ftruncate(number, length);
}

BEZANT_REPLACE(int, truncate, (const char* name, off_t length)) {
    return change_named(
        name, [&] { return BEZANT_REAL(truncate)(name, length); },
        [&](Disk& disk, const fs::path& path) {
            disk.find(path)->changes.push_back({.offset = static_cast<std::size_t>(length)});
        });
}

// RocksDB reserves room without changing a length.
BEZANT_REPLACE(int, fallocate, (int, int, off_t, off_t)) { return 0; }

// This call promises nothing about a loss of power.
BEZANT_REPLACE(int, sync_file_range, (int, off_t, off_t, unsigned)) { return 0; }

BEZANT_REPLACE(int, fsync, (int number)) {
    Inode* const file = file_at(number);
    if (file == nullptr) return 0;
    use_disk(Step::before_sync);
    if (std::exchange(this_disk()->fails_next_sync, false)) return disk_failed(EIO);
    const InMachine in_machine;
    file->sync();
    step(Step::of_disk);
    return 0;
}

BEZANT_REPLACE(int, fdatasync, (int number)) { return replaced_fsync(number); }

BEZANT_REPLACE(int, statx,
               (int folder, const char* name, int flags, unsigned mask, struct statx* facts)) {
    if (BEZANT_REAL(statx)(folder, name, flags, mask, facts) != 0) return -1;
    const auto path = on_disk(name);
    if (!path) return 0;
    const InMachine in_machine;
    if (const auto inode = this_disk()->find(*path)) {
        facts->stx_mask |= STATX_BTIME;
        facts->stx_btime = {};
        facts->stx_btime.tv_sec = inode->birth;
    }
    return 0;
}

BEZANT_REPLACE(int, mkdir, (const char* name, mode_t mode)) {
    return change_named(
        name, [&] { return BEZANT_REAL(mkdir)(name, mode); },
        [](Disk& disk, const fs::path& path) {
            disk.name(path, std::make_shared<Inode>(Inode{.is_folder = true}));
        });
}

BEZANT_REPLACE(int, unlink, (const char* name)) {
    return change_named(name, [&] { return BEZANT_REAL(unlink)(name); }, note_removal);
}

BEZANT_REPLACE(int, remove, (const char* name)) {
    return change_named(name, [&] { return BEZANT_REAL(remove)(name); }, note_removal);
}

BEZANT_REPLACE(int, renameat2, (int, const char* from, int, const char* to, unsigned flags)) {
    return change_named(
        from, [&] { return BEZANT_REAL(renameat2)(AT_FDCWD, from, AT_FDCWD, to, flags); },
        [&](Disk& disk, const fs::path& path) { disk.rename(path, *on_disk(to)); });
}

BEZANT_REPLACE(int, rename, (const char* from, const char* to)) {
    return replaced_renameat2(AT_FDCWD, from, AT_FDCWD, to, 0);
}

}  // namespace bezant::torture
