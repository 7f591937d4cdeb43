// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <rocksdb/file_system.h>

#include <atomic>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "node/store/database.hpp"
#include "node/store/folder_state.hpp"

namespace bezant::store {

/// The file system that RocksDB uses for a store.
///
/// It records the system's errors where they occur. RocksDB reports them only as text and under
/// other names: a file that cannot be opened because too many are open is "corruption". And once a
/// write has failed, RocksDB fails an assertion at the next access. So the owner of the store is
/// called at once, from any thread, and its function must not return.
///
/// It also keeps a mark beside each log (node/store/store_marks.hpp).
class StoreFiles final : public rocksdb::FileSystemWrapper {
public:
    using WriteFailed = std::function<void(int error)>;

    StoreFiles(std::string folder, WriteFailed write_failed);
    StoreFiles(const StoreFiles&) = delete;
    StoreFiles& operator=(const StoreFiles&) = delete;
    ~StoreFiles() override;

    /// Locks the store as long as this object lives. `Access::write` excludes all other processes,
    /// `Access::read` only those that write. Returns 0 on success, EWOULDBLOCK if another process
    /// has the lock, or the system's error.
    [[nodiscard]] int lock(Access access);

    /// Returns the system's first error, or 0 if there was none. Missing files do not count.
    [[nodiscard]] int first_error() const { return first_error_; }

    /// Returns why the first file was refused that is missing or has lost data, if there was one.
    [[nodiscard]] std::optional<Damage> first_damage() const;

    /// Until `end_recovery`, these logs are listed even if they are missing, and opening one fails
    /// with its error. So RocksDB refuses the store if it needs one of them, and only then. Must be
    /// called once, before RocksDB uses the files.
    void begin_recovery(LogErrors errors);
    void end_recovery() { is_recovering_ = false; }

    [[nodiscard]] const char* Name() const override { return "bezant.StoreFiles"; }

    rocksdb::IOStatus NewSequentialFile(const std::string& name,
                                        const rocksdb::FileOptions& options,
                                        std::unique_ptr<rocksdb::FSSequentialFile>* file,
                                        rocksdb::IODebugContext* debug) override;
    rocksdb::IOStatus NewRandomAccessFile(const std::string& name,
                                          const rocksdb::FileOptions& options,
                                          std::unique_ptr<rocksdb::FSRandomAccessFile>* file,
                                          rocksdb::IODebugContext* debug) override;
    rocksdb::IOStatus NewWritableFile(const std::string& name, const rocksdb::FileOptions& options,
                                      std::unique_ptr<rocksdb::FSWritableFile>* file,
                                      rocksdb::IODebugContext* debug) override;
    rocksdb::IOStatus NewDirectory(const std::string& name, const rocksdb::IOOptions& options,
                                   std::unique_ptr<rocksdb::FSDirectory>* folder,
                                   rocksdb::IODebugContext* debug) override;
    rocksdb::IOStatus GetChildren(const std::string& folder, const rocksdb::IOOptions& options,
                                  std::vector<std::string>* names,
                                  rocksdb::IODebugContext* debug) override;
    rocksdb::IOStatus DeleteFile(const std::string& name, const rocksdb::IOOptions& options,
                                 rocksdb::IODebugContext* debug) override;
    /// Does nothing: `lock` has already locked the store.
    rocksdb::IOStatus LockFile(const std::string& name, const rocksdb::IOOptions& options,
                               rocksdb::FileLock** lock, rocksdb::IODebugContext* debug) override;
    rocksdb::IOStatus UnlockFile(rocksdb::FileLock* lock, const rocksdb::IOOptions& options,
                                 rocksdb::IODebugContext* debug) override;

private:
    rocksdb::IOStatus note_error(rocksdb::IOStatus status);
    rocksdb::IOStatus note_damage(const Damage& damage);
    rocksdb::IOStatus mark_log(const std::string& log);

    std::string folder_;
    WriteFailed write_failed_;
    LogErrors log_errors_;
    std::atomic<bool> is_recovering_ = false;
    std::atomic<int> first_error_ = 0;
    mutable std::mutex damage_mutex_;
    std::optional<Damage> first_damage_;
    int lock_ = -1;
};

}  // namespace bezant::store
