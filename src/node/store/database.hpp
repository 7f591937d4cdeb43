// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/chain/storage.hpp"
#include "node/store/damage.hpp"

namespace bezant::store {

/// The kinds of records in a store. Each kind has its own keys (docs/spec/formats.md, "Store").
enum class Family : std::uint8_t {
    meta,               ///< facts about the whole store, by name
    blocks,             ///< blocks by hash
    block_index,        ///< a record of each block without its transactions, in order of arrival
    coins,              ///< unspent coins after the tip, by outpoint
    undo,               ///< coins spent by each block on the way to the tip, by the block's hash
    bans,               ///< banned hosts
    wallet,             ///< records of the wallets that follow the chain (node/wallet)
    transaction_index,  ///< position of each transaction on the chain, by id
    address_index,      ///< history and unspent coins of each address
};
inline constexpr std::size_t family_count = 9;

/// How a store is opened. With `read`, nothing in its folder is changed.
enum class Access : std::uint8_t { write, read };

/// Options for opening a database.
struct DatabaseOptions {
    /// Memory for cached reads.
    std::size_t cache_bytes = std::size_t{8} << 20U;
    /// Memory for writes that are not sorted into files yet.
    std::size_t write_buffer_bytes = std::size_t{16} << 20U;
    /// Whether each write waits for the disk, and so survives a loss of power. It survives the end
    /// of the process in any case.
    bool synced = true;
    /// The maximum number of open tables, at least 20. Others are opened when they are read.
    int open_files_max = 256;
    Access access = Access::write;
    /// Called from any thread with a text for the operator when the database can no longer be read
    /// or written. Afterwards the text is printed and the program ends, with exit code 3 if the
    /// store is damaged and 4 otherwise.
    std::function<void(const std::string&)> failed{};
    /// Becomes the advice of the error if the database is not opened because another process uses
    /// it.
    std::function<std::string()> advice_if_in_use{};
};

/// A RocksDB database in a folder: families of keys and values, with atomic writes. Only this layer
/// knows RocksDB. One process at a time can write to the database. Not thread-safe.
class Database {
public:
    /// Changes that are made together or not at all. Of two changes to one key the later one
    /// counts. The database must outlive the batch.
    class Batch {
    public:
        /// `bytes_expected` saves copying if the batch is large. It may be wrong.
        explicit Batch(const Database& database, std::size_t bytes_expected = 0);
        ~Batch();
        Batch(Batch&&) noexcept;
        Batch& operator=(Batch&&) noexcept;

        void put(Family family, ByteView key, ByteView value);
        void remove(Family family, ByteView key);

    private:
        friend class Database;
        struct Changes;
        std::unique_ptr<Changes> changes_;
    };

    /// Opens the database in this folder. With write access it is created if it does not exist.
    [[nodiscard]] static Result<Database> open(const std::string& folder,
                                               DatabaseOptions options = {});
    /// With write access, moves the latest writes from the log into tables.
    ~Database();
    Database(Database&&) noexcept;
    Database& operator=(Database&&) noexcept;

    [[nodiscard]] const std::string& folder() const;
    /// Returns whether the last write before this opening was incomplete, for example after a loss
    /// of power. Nothing of that write remains.
    [[nodiscard]] bool was_torn() const;

    /// Returns the value of a key, or nothing if there is none. If the value is damaged, the
    /// program ends (DatabaseOptions::failed).
    [[nodiscard]] std::optional<Bytes> get(Family family, ByteView key) const;
    /// Visits the keys and values of a family in the order of the keys, until `visit` returns
    /// false.
    void scan(Family family, const std::function<bool(ByteView key, ByteView value)>& visit) const;
    /// Visits the keys that begin with `prefix` and come before `end`, with their values, last key
    /// first, until `visit` returns false. In `address_index` the prefix must begin with an
    /// address.
    void scan_back(Family family, ByteView prefix, ByteView end,
                   const std::function<bool(ByteView key, ByteView value)>& visit) const;
    /// The keys from `first` up to, but not including, `end`.
    struct Range {
        Bytes first;
        Bytes end;
    };
    /// Returns the first key of each range; an empty one if it has none. In `address_index` the
    /// keys of a range must begin with the same address.
    [[nodiscard]] std::vector<Bytes> first_keys(Family family, std::span<const Range> ranges) const;

    /// Reads every record of every family and the tables' indices. Returns an error for the first
    /// that cannot be read.
    [[nodiscard]] Result<void> read_all() const;

    /// Copies the database, without the families in `left_out`, into a new folder, which must not
    /// exist. On the same file system the copy shares files by hard links, so it is cheap at first;
    /// later it keeps the space of files that this database no longer needs.
    [[nodiscard]] Result<void> copy_to(const std::string& folder,
                                       std::span<const Family> left_out) const;

    /// Makes the changes of a batch. On success they survive a loss of power, if `synced` is set.
    [[nodiscard]] Result<void, StorageError> write(Batch&& batch);

    /// Begins to make the changes of a batch on another thread. Until `finish_write`, all records
    /// are read as they were before.
    void begin_write(Batch&& batch);
    /// Waits for the write that `begin_write` began. There must be one.
    [[nodiscard]] Result<void, StorageError> finish_write();

    /// Reports to the operator that a record is damaged, and ends the program.
    [[noreturn]] void fail(const Damage& damage) const;
    [[noreturn]] void fail(const std::string& what) const { fail(Damage{what}); }
    /// Reports to the operator that a write failed, and ends the program.
    [[noreturn]] void exit_after_failed_write() const;
    /// The same for a file without which the store must not go on.
    [[noreturn]] void exit_after(const Error& error) const;

private:
    struct Handle;
    explicit Database(std::unique_ptr<Handle> handle);

    std::unique_ptr<Handle> handle_;
};

}  // namespace bezant::store
