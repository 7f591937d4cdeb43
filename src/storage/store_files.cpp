// SPDX-License-Identifier: Apache-2.0
#include "storage/store_files.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <utility>

#include "storage/table_check.hpp"

namespace bezant::storage {

namespace {

using rocksdb::IODebugContext;
using rocksdb::IOOptions;
using rocksdb::IOStatus;
using rocksdb::Slice;

/// A file that reports a failed write at once.
class WrittenFile final : public rocksdb::FSWritableFileOwnerWrapper {
public:
    WrittenFile(std::unique_ptr<rocksdb::FSWritableFile> file,
                const StoreFiles::WriteFailed& failed)
        : FSWritableFileOwnerWrapper(std::move(file)), failed_(failed) {}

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
        return checked(FSWritableFileOwnerWrapper::Sync(options, debug));
    }
    IOStatus Fsync(const IOOptions& options, IODebugContext* debug) override {
        return checked(FSWritableFileOwnerWrapper::Fsync(options, debug));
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

    const StoreFiles::WriteFailed& failed_;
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

IOStatus StoreFiles::note_error(IOStatus status) {
    const int error = errno;
    int none = 0;
    if (!status.ok() && error != ENOENT) first_error_.compare_exchange_strong(none, error);
    return status;
}

IOStatus StoreFiles::NewSequentialFile(const std::string& name, const rocksdb::FileOptions& options,
                                       std::unique_ptr<rocksdb::FSSequentialFile>* file,
                                       IODebugContext* debug) {
    return note_error(target()->NewSequentialFile(name, options, file, debug));
}

IOStatus StoreFiles::NewRandomAccessFile(const std::string& name,
                                         const rocksdb::FileOptions& options,
                                         std::unique_ptr<rocksdb::FSRandomAccessFile>* file,
                                         IODebugContext* debug) {
    auto status = note_error(target()->NewRandomAccessFile(name, options, file, debug));
    if (!status.ok() || !name.ends_with(".sst")) return status;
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
    if (status.ok() && name.starts_with(folder_ + "/"))
        *file = std::make_unique<WrittenFile>(std::move(*file), write_failed_);
    return status;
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

}  // namespace bezant::storage
