// SPDX-License-Identifier: Apache-2.0
#include "node/store/database.hpp"

#include <rocksdb/db.h>
#include <rocksdb/perf_level.h>
#include <rocksdb/statistics.h>
#include <rocksdb/utilities/checkpoint.h>
#include <rocksdb/write_batch.h>

#include <atomic>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <future>
#include <utility>
#include <vector>

#include "core/base/check.hpp"
#include "core/base/hex.hpp"
#include "core/base/result.hpp"
#include "node/store/file_check.hpp"
#include "node/store/folder_state.hpp"
#include "node/store/open_error.hpp"
#include "node/store/opened_database.hpp"
#include "node/store/rocksdb_options.hpp"
#include "node/store/store_files.hpp"
#include "node/store/store_marks.hpp"

namespace bezant::store {

namespace {

/// Counts the tables that RocksDB could not open. RocksDB's iterators skip them and report success,
/// although all their records are missing. All other statistics are ignored.
class TableErrors final : public rocksdb::Statistics {
public:
    [[nodiscard]] bool any() const { return count_.load(std::memory_order_relaxed) != 0; }

    void recordTick(std::uint32_t ticker, std::uint64_t) override {
        if (ticker == rocksdb::NO_FILE_ERRORS) ++count_;
    }

    [[nodiscard]] const char* Name() const override { return "bezant.TableErrors"; }
    [[nodiscard]] bool HistEnabledForType(std::uint32_t) const override { return false; }
    void recordInHistogram(std::uint32_t, std::uint64_t) override {}
    [[nodiscard]] std::uint64_t getTickerCount(std::uint32_t) const override { return 0; }
    void histogramData(std::uint32_t, rocksdb::HistogramData*) const override {}
    void setTickerCount(std::uint32_t, std::uint64_t) override {}
    [[nodiscard]] std::uint64_t getAndResetTickerCount(std::uint32_t) override { return 0; }

private:
    std::atomic<std::uint64_t> count_ = 0;
};

constexpr int input_exit_code = 3;
constexpr int environment_exit_code = 4;

rocksdb::Slice slice(ByteView bytes) {
    return {reinterpret_cast<const char*>(bytes.data()), bytes.size()};
}

ByteView view(const rocksdb::Slice& slice) {
    return {reinterpret_cast<const Byte*>(slice.data()), slice.size()};
}

/// Stops RocksDB from counting its steps on this thread. Nothing reads the counters.
void disable_counters() { rocksdb::SetPerfLevel(rocksdb::PerfLevel::kDisable); }

Error damaged(const std::string& folder, const Damage& damage) {
    return open_error(
        ErrorKind::input, folder,
        "is damaged (" + damage.what + "): " + (damage.is_missing ? "put it back, or " : "") +
            "move the folder away and let the node download the ledger again; wallet keys "
            "are in other files and are not affected");
}

/// Explains what a system error means for a store, and what to do.
Error error_of_system(int error, const std::string& folder) {
    const std::string said = std::string{" ("} + std::strerror(error) + "): ";
    switch (error) {
        case EWOULDBLOCK:
            return open_error(
                ErrorKind::environment, folder,
                "is in use by another process: stop that process, or choose another folder");
        case ENOSPC:
        case EDQUOT:
            return open_error(ErrorKind::environment, folder,
                              "cannot be written" + said +
                                  "free some disk space and start again; nothing is lost");
        case EMFILE:
        case ENFILE:
            return open_error(ErrorKind::environment, folder,
                              "cannot be read" + said + "allow more open files (ulimit -n 1024)");
        default:
            return open_error(
                ErrorKind::environment, folder,
                "cannot be used" + said + "check the disk and the folder's permissions");
    }
}

/// RocksDB's status is only a hint: it may report a file that cannot be opened as corruption.
Error explain(const rocksdb::Status& status, const StoreFiles& files, const std::string& folder) {
    if (const int error = files.first_error()) return error_of_system(error, folder);
    if (const auto damage = files.first_damage()) return damaged(folder, *damage);
    if (status.IsIOError() && !status.IsPathNotFound()) return error_of_system(EIO, folder);
    return damaged(folder, Damage{status.ToString()});
}

/// Reports the error to the operator and ends the program. The exit code says whether the error may
/// pass without a change by the operator.
[[noreturn]] void end_program(const DatabaseOptions& options, const Error& error) {
    if (options.failed) options.failed(error.what);
    std::fprintf(stderr, "bezant: error: %s\n", error.what.c_str());
    std::_Exit(error.kind == ErrorKind::environment ? environment_exit_code : input_exit_code);
}

}  // namespace

struct Database::Handle {
    std::string folder;
    DatabaseOptions options;
    std::shared_ptr<StoreFiles> files;
    std::unique_ptr<rocksdb::Env> environment;
    std::shared_ptr<TableErrors> table_errors = std::make_shared<TableErrors>();
    std::unique_ptr<rocksdb::DB> database;
    std::vector<rocksdb::ColumnFamilyHandle*> families;  ///< null if the family does not exist
    bool is_torn = false;
    bool is_writable = false;  ///< it was opened with write access, and accepted
    // While another thread writes: its result, and the state before.
    std::future<rocksdb::Status> writing;
    const rocksdb::Snapshot* before_writing = nullptr;

    Handle(std::string where, DatabaseOptions chosen)
        : folder(std::move(where)),
          options(std::move(chosen)),
          files(std::make_shared<StoreFiles>(
              folder, [this](int error) { end_program(options, error_of_system(error, folder)); })),
          environment(rocksdb::NewCompositeEnv(files)),
          families(family_count) {}
    Handle(const Handle&) = delete;
    Handle& operator=(const Handle&) = delete;
    ~Handle() {
        if (writing.valid()) (void)finish_write();
        const bool is_in_tables = is_writable && write_tables().ok();
        for (rocksdb::ColumnFamilyHandle* family : families)
            if (family != nullptr) (void)database->DestroyColumnFamilyHandle(family);
        if (database && database->Close().ok() && is_in_tables) mark_closed(folder);
    }

    [[nodiscard]] rocksdb::ColumnFamilyHandle* of(Family family) const {
        return families[static_cast<std::size_t>(family)];
    }

    /// Deletes all records of a family. The next opening creates the family again, empty.
    [[nodiscard]] rocksdb::Status drop(Family family) {
        rocksdb::Status status = database->DropColumnFamily(of(family));
        if (!status.ok()) return status;
        return database->DestroyColumnFamilyHandle(
            std::exchange(families[static_cast<std::size_t>(family)], nullptr));
    }

    [[nodiscard]] std::optional<Error> open() {
        if (const int code = files->lock(options.access)) {
            Error error = error_of_system(code, folder);
            if (code == EWOULDBLOCK && options.advice_if_in_use)
                error.advice = options.advice_if_in_use();
            return error;
        }
        const FolderState state = state_of_folder(folder);
        if (state.damage) return damaged(folder, *state.damage);
        is_torn = state.is_torn;
        rocksdb::DBOptions chosen = database_options(options);
        chosen.env = environment.get();
        chosen.statistics = table_errors;
        if (state.is_torn)
            chosen.wal_recovery_mode = rocksdb::WALRecoveryMode::kPointInTimeRecovery;
        files->begin_recovery(state.log_errors);
        const rocksdb::Status status = open(chosen);
        files->end_recovery();
        if (status.ok()) return accept();
        if (status.IsNotSupported()) {
            return open_error(ErrorKind::input, folder,
                              "was written by a later version of Bezant: update Bezant, or "
                              "choose another folder");
        }
        return explain(status, *files, folder);
    }

    [[nodiscard]] rocksdb::Status write(rocksdb::WriteBatch& changes) const {
        rocksdb::WriteOptions chosen;
        chosen.sync = options.synced;
        return database->Write(chosen, &changes);
    }

    /// If no other thread can be had, the write is made when it is waited for.
    void begin_write(std::unique_ptr<Batch::Changes> changes);

    [[nodiscard]] rocksdb::Status finish_write() {
        const rocksdb::Status status = writing.get();
        database->ReleaseSnapshot(std::exchange(before_writing, nullptr));
        return status;
    }

    /// Options for a read, also while another thread writes.
    [[nodiscard]] rocksdb::ReadOptions reading() const {
        rocksdb::ReadOptions chosen;
        chosen.snapshot = before_writing;
        return chosen;
    }

    [[nodiscard]] rocksdb::Status scan(
        Family family, const std::function<bool(ByteView key, ByteView value)>& visit) const {
        if (of(family) == nullptr) return rocksdb::Status::OK();
        rocksdb::ReadOptions chosen = reading();
        chosen.fill_cache = false;
        chosen.total_order_seek = true;
        const std::unique_ptr<rocksdb::Iterator> cursor{database->NewIterator(chosen, of(family))};
        for (cursor->SeekToFirst(); cursor->Valid(); cursor->Next())
            if (!visit(view(cursor->key()), view(cursor->value()))) break;
        return checked(cursor->status());
    }

    /// Returns the status of a read, or an error if any table could not be opened, since its
    /// records would be missing.
    [[nodiscard]] rocksdb::Status checked(rocksdb::Status status) const {
        if ((!status.ok() && !status.IsNotFound()) || !table_errors->any()) return status;
        return rocksdb::Status::Corruption("a table cannot be opened");
    }

    [[nodiscard]] Error error_of(const rocksdb::Status& status) const {
        return explain(status, *files, folder);
    }

private:
    /// Checks what RocksDB does not check when it opens a store.
    [[nodiscard]] std::optional<Error> accept() {
        if (const auto damage = file_damage(*database, folder)) return damaged(folder, *damage);
        is_writable = options.access == Access::write;
        if (is_writable) mark_open(folder);
        return std::nullopt;
    }

    [[nodiscard]] rocksdb::Status open(const rocksdb::DBOptions& chosen) {
        std::vector<std::string> names;
        if (is_database(folder)) {
            const auto listed = rocksdb::DB::ListColumnFamilies(chosen, folder, &names);
            if (!listed.ok()) return listed;
        }
        const auto is_known = [](const std::string& name) {
            return family_named(name).has_value();
        };
        if (!std::ranges::all_of(names, is_known)) return rocksdb::Status::NotSupported();
        if (options.access == Access::write) names.assign(family_names.begin(), family_names.end());
        return open(chosen, names);
    }

    /// Opens the families with these names.
    [[nodiscard]] rocksdb::Status open(const rocksdb::DBOptions& chosen,
                                       const std::vector<std::string>& names) {
        const auto cache = rocksdb::NewLRUCache(options.cache_bytes);
        std::vector<rocksdb::ColumnFamilyDescriptor> descriptors;
        for (const std::string& name : names)
            descriptors.emplace_back(name, family_options(*family_named(name), options, cache));
        std::vector<rocksdb::ColumnFamilyHandle*> handles;
        OpenedDatabase opened = nullptr;
        const rocksdb::Status status =
            options.access == Access::write
                ? rocksdb::DB::Open(chosen, folder, descriptors, &handles, &opened)
                : rocksdb::DB::OpenForReadOnly(chosen, folder, descriptors, &handles, &opened);
        database = std::unique_ptr<rocksdb::DB>{std::exchange(opened, nullptr)};
        for (std::size_t i = 0; i < handles.size(); ++i)
            families[static_cast<std::size_t>(*family_named(names[i]))] = handles[i];
        return status;
    }

    /// Moves the data of the logs into tables. Then the next opening has no log to read, and damage
    /// to the last write cannot look like a write that a loss of power cut off.
    [[nodiscard]] rocksdb::Status write_tables() const {
        std::vector<rocksdb::ColumnFamilyHandle*> existing = families;
        std::erase(existing, nullptr);
        rocksdb::FlushOptions chosen;
        chosen.allow_write_stall = true;  // so that it does not wait for compactions
        return database->Flush(chosen, existing);
    }
};

struct Database::Batch::Changes {
    const Handle& database;
    rocksdb::WriteBatch list;
};

void Database::Handle::begin_write(std::unique_ptr<Batch::Changes> changes) {
    CHECK(!writing.valid(), "one write is finished before the next begins");
    before_writing = database->GetSnapshot();
    writing = std::async(std::launch::async | std::launch::deferred,
                         [this, changes = std::move(changes)] {
                             disable_counters();
                             return write(changes->list);
                         });
}

Database::Batch::Batch(const Database& database, std::size_t bytes_expected)
    : changes_(std::make_unique<Changes>(*database.handle_, rocksdb::WriteBatch{bytes_expected})) {}
Database::Batch::~Batch() = default;
Database::Batch::Batch(Batch&&) noexcept = default;
Database::Batch& Database::Batch::operator=(Batch&&) noexcept = default;

void Database::Batch::put(Family family, ByteView key, ByteView value) {
    const auto added = changes_->list.Put(changes_->database.of(family), slice(key), slice(value));
    CHECK(added.ok(), "a batch in memory accepts changes");
}

void Database::Batch::remove(Family family, ByteView key) {
    const auto added = changes_->list.Delete(changes_->database.of(family), slice(key));
    CHECK(added.ok(), "a batch in memory accepts changes");
}

Database::Database(std::unique_ptr<Handle> handle) : handle_(std::move(handle)) {}
Database::~Database() = default;
Database::Database(Database&&) noexcept = default;
Database& Database::operator=(Database&&) noexcept = default;

Result<Database> Database::open(const std::string& folder, DatabaseOptions options) {
    if (options.access == Access::write) {
        if (auto error = make_folder(folder)) return unexpected{std::move(*error)};
    }
    disable_counters();
    auto handle = std::make_unique<Handle>(folder, std::move(options));
    if (auto error = handle->open()) return unexpected{std::move(*error)};
    return Database{std::move(handle)};
}

const std::string& Database::folder() const { return handle_->folder; }

bool Database::was_torn() const { return handle_->is_torn; }

std::optional<Bytes> Database::get(Family family, ByteView key) const {
    if (handle_->of(family) == nullptr) return std::nullopt;
    rocksdb::PinnableSlice value;
    const rocksdb::Status status = handle_->checked(
        handle_->database->Get(handle_->reading(), handle_->of(family), slice(key), &value));
    if (status.IsNotFound()) return std::nullopt;
    if (status.IsCorruption() && family == Family::blocks && handle_->files->first_error() == 0) {
        const auto cause = handle_->files->first_damage();
        fail(Damage{
            .what = "block " + to_hex_reversed(key) + " cannot be read: " + status.ToString(),
            .is_missing = cause && cause->is_missing});
    }
    if (!status.ok()) end_program(handle_->options, handle_->error_of(status));
    const ByteView bytes = view(value);
    return Bytes{bytes.begin(), bytes.end()};
}

void Database::scan(Family family,
                    const std::function<bool(ByteView key, ByteView value)>& visit) const {
    const rocksdb::Status status = handle_->scan(family, visit);
    if (!status.ok()) end_program(handle_->options, handle_->error_of(status));
}

Result<void> Database::read_all() const {
    rocksdb::Status status = handle_->database->VerifyChecksum();
    for (std::size_t i = 0; i < family_count; ++i) {
        if (!status.ok()) return unexpected{handle_->error_of(status)};
        status = handle_->scan(static_cast<Family>(i), [](ByteView, ByteView) { return true; });
    }
    if (!status.ok()) return unexpected{handle_->error_of(status)};
    return {};
}

void Database::scan_back(Family family, ByteView prefix, ByteView end,
                         const std::function<bool(ByteView key, ByteView value)>& visit) const {
    if (handle_->of(family) == nullptr) return;
    rocksdb::ReadOptions options = handle_->reading();
    options.prefix_same_as_start = true;
    const rocksdb::Slice first = slice(prefix);
    options.iterate_lower_bound = &first;
    const std::unique_ptr<rocksdb::Iterator> cursor{
        handle_->database->NewIterator(options, handle_->of(family))};
    cursor->SeekForPrev(slice(end));
    if (cursor->Valid() && cursor->key() == slice(end)) cursor->Prev();
    for (; cursor->Valid() && cursor->key().starts_with(first); cursor->Prev())
        if (!visit(view(cursor->key()), view(cursor->value()))) return;
    const rocksdb::Status status = handle_->checked(cursor->status());
    if (!status.ok()) end_program(handle_->options, handle_->error_of(status));
}

// One cursor serves all ranges. Its bound keeps it from stepping over the deleted keys behind one.
std::vector<Bytes> Database::first_keys(Family family, std::span<const Range> ranges) const {
    std::vector<Bytes> keys(ranges.size());
    if (ranges.empty() || handle_->of(family) == nullptr) return keys;
    rocksdb::ReadOptions options = handle_->reading();
    options.prefix_same_as_start = true;
    rocksdb::Slice end = slice(ranges.front().end);
    options.iterate_upper_bound = &end;
    const std::unique_ptr<rocksdb::Iterator> cursor{
        handle_->database->NewIterator(options, handle_->of(family))};
    for (std::size_t i = 0; i < ranges.size(); ++i) {
        end = slice(ranges[i].end);
        cursor->Seek(slice(ranges[i].first));
        const rocksdb::Status status = handle_->checked(cursor->status());
        if (!status.ok()) end_program(handle_->options, handle_->error_of(status));
        if (!cursor->Valid()) continue;
        const ByteView key = view(cursor->key());
        keys[i].assign(key.begin(), key.end());
    }
    return keys;
}

Result<void> Database::copy_to(const std::string& folder, std::span<const Family> left_out) const {
    rocksdb::Checkpoint* made = nullptr;
    rocksdb::Status status = rocksdb::Checkpoint::Create(handle_->database.get(), &made);
    const std::unique_ptr<rocksdb::Checkpoint> checkpoint{made};
    if (status.ok()) status = checkpoint->CreateCheckpoint(folder);
    if (!status.ok()) {
        return unexpected{open_error(ErrorKind::environment, folder,
                                     "cannot be made (" + status.ToString() +
                                         "): check the disk and the folder's permissions")};
    }
    mark_closed(folder);  // a checkpoint leaves out empty logs
    Handle copy{folder, handle_->options};
    if (auto error = copy.open()) return unexpected{std::move(*error)};
    for (const Family family : left_out) {
        status = copy.drop(family);
        if (!status.ok()) return unexpected{copy.error_of(status)};
    }
    return {};
}

Result<void, StorageError> Database::write(Batch&& batch) {
    if (!handle_->write(batch.changes_->list).ok()) return unexpected{StorageError::write_failed};
    return {};
}

void Database::begin_write(Batch&& batch) { handle_->begin_write(std::move(batch.changes_)); }

Result<void, StorageError> Database::finish_write() {
    if (!handle_->finish_write().ok()) return unexpected{StorageError::write_failed};
    return {};
}

void Database::fail(const Damage& damage) const {
    end_program(handle_->options, damaged(handle_->folder, damage));
}

void Database::exit_after(const Error& error) const { end_program(handle_->options, error); }

void Database::exit_after_failed_write() const {
    const int error = handle_->files->first_error();
    end_program(handle_->options, error_of_system(error == 0 ? EIO : error, handle_->folder));
}

}  // namespace bezant::store
