// SPDX-License-Identifier: Apache-2.0
#include "node/store/store_files.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <filesystem>
#include <utility>

#include "node/store/store_marks.hpp"
#include "node/store/table_check.hpp"

namespace bezant::store {

namespace {

using rocksdb::IODebugContext;
using rocksdb::IOOptions;
using rocksdb::IOStatus;
using rocksdb::Slice;

/// A file that reports a failed write at once.
class WrittenFile final : public rocksdb::FSWritableFileOwnerWrapper {
public:
    WrittenFile(std::unique_ptr<rocksdb::FSWritableFile> file, const std::string& name,
                const StoreFiles::WriteFailed& failed)
        : FSWritableFileOwnerWrapper(std::move(file)),
          name_(name),
          failed_(failed),
          is_unmarked_log_(is_log(name)) {}

    IOStatus Append(const Slice& data, const IOOptions& options, IODebugContext* debug) override {
        return checked(FSWritableFileOwnerWrapper::Append(data, options, debug));
    }
    IOStatus Append(const Slice& data, const IOOptions& options,
                    const rocksdb::DataVerificationInfo& verification,
                    IODebugContext* debug) override {
        return checked(FSWritableFileOwnerWrapper::Append(data, options, verification, debug));
    }
    IOStatus Truncate(std::uint64_t size, const IOOptions& options,
                      IODebugContext* debug) override {
        return checked(FSWritableFileOwnerWrapper::Truncate(size, options, debug));
    }
    IOStatus Close(const IOOptions& options, IODebugContext* debug) override {
        return checked(FSWritableFileOwnerWrapper::Close(options, debug));
    }
    IOStatus Flush(const IOOptions& options, IODebugContext* debug) override {
        return checked(FSWritableFileOwnerWrapper::Flush(options, debug));
    }
    IOStatus Sync(const IOOptions& options, IODebugContext* debug) override {
        return synced([&] { return FSWritableFileOwnerWrapper::Sync(options, debug); });
    }
    IOStatus Fsync(const IOOptions& options, IODebugContext* debug) override {
        return synced([&] { return FSWritableFileOwnerWrapper::Fsync(options, debug); });
    }
    IOStatus RangeSync(std::uint64_t offset, std::uint64_t bytes, const IOOptions& options,
                       IODebugContext* debug) override {
        return checked(FSWritableFileOwnerWrapper::RangeSync(offset, bytes, options, debug));
    }

private:
    IOStatus checked(IOStatus status) const {
        if (!status.ok()) failed_(errno);
        return status;
    }

    /// Syncs the file. Once a log has data on the disk, its mark gets a byte.
    IOStatus synced(const auto& sync) {
        std::error_code failure;
        const bool has_first_data =
            is_unmarked_log_ && std::filesystem::file_size(name_, failure) != 0 && !failure;
        IOStatus status = checked(sync());
        if (status.ok() && has_first_data) {
            is_unmarked_log_ = false;
            std::filesystem::resize_file(mark_of_log(name_), 1, failure);
        }
        return status;
    }

    std::string name_;
    const StoreFiles::WriteFailed& failed_;
    std::atomic<bool> is_unmarked_log_;
};

/// Locks the open file, not the process. So the lock excludes other users in this process, too, and
/// closing another handle of the file does not release it.
int take_lock(int file, Access access) {
    struct flock lock{};
    lock.l_type = access == Access::write ? F_WRLCK : F_RDLCK;
    lock.l_whence = SEEK_SET;
    if (fcntl(file, F_OFD_SETLK, &lock) == 0) return 0;
    return errno == EACCES ? EWOULDBLOCK : errno;
}

}  // namespace

StoreFiles::StoreFiles(std::string folder, WriteFailed write_failed)
    : FileSystemWrapper(rocksdb::FileSystem::Default()),
      folder_(std::move(folder)),
      write_failed_(std::move(write_failed)) {}

StoreFiles::~StoreFiles() {
    if (lock_ >= 0) close(lock_);
}

int StoreFiles::lock(Access access) {
    const std::string name = folder_ + "/LOCK";
    const int flags = access == Access::write ? O_RDWR | O_CREAT : O_RDONLY;
    lock_ = ::open(name.c_str(), flags | O_CLOEXEC, S_IRUSR | S_IWUSR);
    if (lock_ >= 0) return take_lock(lock_, access);
    // A copy of a store may have no lock file.
    return access == Access::read && errno == ENOENT ? 0 : errno;
}

void StoreFiles::begin_recovery(LogErrors errors) {
    log_errors_ = std::move(errors);
    is_recovering_ = true;
}

IOStatus StoreFiles::note_error(IOStatus status) {
    const int error = errno;
    int none = 0;
    if (!status.ok() && error != ENOENT) first_error_.compare_exchange_strong(none, error);
    return status;
}

IOStatus StoreFiles::note_damage(const Damage& damage) {
    const std::scoped_lock held{damage_mutex_};
    if (!first_damage_) first_damage_ = damage;
    return IOStatus::Corruption(damage.what);
}

std::optional<Damage> StoreFiles::first_damage() const {
    const std::scoped_lock held{damage_mutex_};
    return first_damage_;
}

IOStatus StoreFiles::NewSequentialFile(const std::string& name, const rocksdb::FileOptions& options,
                                       std::unique_ptr<rocksdb::FSSequentialFile>* file,
                                       IODebugContext* debug) {
    const auto error = log_errors_.find(std::filesystem::path{name}.filename());
    if (is_recovering_ && error != log_errors_.end()) return note_damage(error->second);
    return note_error(target()->NewSequentialFile(name, options, file, debug));
}

IOStatus StoreFiles::NewRandomAccessFile(const std::string& name,
                                         const rocksdb::FileOptions& options,
                                         std::unique_ptr<rocksdb::FSRandomAccessFile>* file,
                                         IODebugContext* debug) {
    auto status = note_error(target()->NewRandomAccessFile(name, options, file, debug));
    if (!name.ends_with(".sst")) return status;
    // RocksDB would try another extension, and report that name.
    if (status.IsPathNotFound()) return note_damage(missing_file(name));
    if (!status.ok()) return status;
    std::uint64_t bytes = 0;
    if (GetFileSize(name, {}, &bytes, debug).ok() && has_fatal_damage(**file, bytes))
        return IOStatus::Corruption("the properties of a table are invalid", name);
    return status;
}

IOStatus StoreFiles::NewWritableFile(const std::string& name, const rocksdb::FileOptions& options,
                                     std::unique_ptr<rocksdb::FSWritableFile>* file,
                                     IODebugContext* debug) {
    auto status = note_error(target()->NewWritableFile(name, options, file, debug));
    // Files outside the folder belong to a copy, whose errors do not concern the store.
    if (!status.ok() || !name.starts_with(folder_ + "/")) return status;
    *file = std::make_unique<WrittenFile>(std::move(*file), name, write_failed_);
    return is_log(name) ? mark_log(name) : status;
}

/// The folder is synced first, so that no loss of power leaves the mark without its log. RocksDB
/// syncs it again with the first write to the log.
IOStatus StoreFiles::mark_log(const std::string& log) {
    std::unique_ptr<rocksdb::FSDirectory> folder;
    if (auto opened = NewDirectory(folder_, {}, &folder, nullptr); !opened.ok()) return opened;
    if (auto synced = note_error(folder->Fsync({}, nullptr)); !synced.ok()) return synced;
    if (auto closed = note_error(folder->Close({}, nullptr)); !closed.ok()) return closed;
    std::unique_ptr<rocksdb::FSWritableFile> mark;
    const IOStatus made =
        note_error(target()->NewWritableFile(mark_of_log(log), {}, &mark, nullptr));
    return made.ok() ? note_error(mark->Close({}, nullptr)) : made;
}

IOStatus StoreFiles::GetChildren(const std::string& folder, const IOOptions& options,
                                 std::vector<std::string>* names, IODebugContext* debug) {
    IOStatus status = target()->GetChildren(folder, options, names, debug);
    std::error_code ignored;
    if (!is_recovering_ || !std::filesystem::equivalent(folder, folder_, ignored)) return status;
    for (const auto& [log, error] : log_errors_)
        if (std::ranges::find(*names, log) == names->end()) names->push_back(log);
    return status;
}

IOStatus StoreFiles::DeleteFile(const std::string& name, const IOOptions& options,
                                IODebugContext* debug) {
    if (is_log(name)) (void)target()->DeleteFile(mark_of_log(name), options, debug);
    return target()->DeleteFile(name, options, debug);
}

IOStatus StoreFiles::NewDirectory(const std::string& name, const IOOptions& options,
                                  std::unique_ptr<rocksdb::FSDirectory>* folder,
                                  IODebugContext* debug) {
    return note_error(target()->NewDirectory(name, options, folder, debug));
}

IOStatus StoreFiles::LockFile(const std::string&, const IOOptions&, rocksdb::FileLock** lock,
                              IODebugContext*) {
    *lock = new rocksdb::FileLock;
    return IOStatus::OK();
}

IOStatus StoreFiles::UnlockFile(rocksdb::FileLock* lock, const IOOptions&, IODebugContext*) {
    delete lock;
    return IOStatus::OK();
}

}  // namespace bezant::store
