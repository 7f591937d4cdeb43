// SPDX-License-Identifier: Apache-2.0
// Opens, checks and copies the SQLite file of a wallet's database. It has the schema, and handles
// the write-ahead log ("the log"). wallet_database.cpp reads and writes the rows.
#include <fmt/format.h>

#include "node/wallet/database_rows.hpp"
#include "node/wallet/wallet_database.hpp"
#include "system/private_file.hpp"

namespace bezant::node {

namespace {

constexpr std::int64_t application_id = 0x425a5744;  // "BZWD"

/// The tables of version 1. `id` is a transaction's, `branch` is 0 for receiving and 1 for change,
/// and a table with the column `one` has a single row.
constexpr std::string_view tables = R"(
CREATE TABLE public_keys (branch INTEGER PRIMARY KEY, keys BLOB NOT NULL);
CREATE TABLE key_counts (branch INTEGER PRIMARY KEY, used INTEGER NOT NULL, issued INTEGER NOT NULL);
CREATE TABLE transactions (id BLOB PRIMARY KEY, bytes BLOB NOT NULL, spent BLOB NOT NULL,
    seen_at INTEGER NOT NULL, seen_height INTEGER NOT NULL, offered_at INTEGER NOT NULL,
    given_up INTEGER NOT NULL);
CREATE TABLE sightings (id BLOB, block BLOB, height INTEGER NOT NULL, position INTEGER NOT NULL,
    time INTEGER NOT NULL, PRIMARY KEY (id, block)) WITHOUT ROWID;
CREATE TABLE invoices (key BLOB, id BLOB, order_hash BLOB NOT NULL, paid INTEGER NOT NULL,
    fee INTEGER NOT NULL, PRIMARY KEY (key, id)) WITHOUT ROWID;
CREATE TABLE labels (number INTEGER PRIMARY KEY, kind INTEGER NOT NULL, subject BLOB NOT NULL,
    label TEXT NOT NULL);
CREATE TABLE imports (hash BLOB PRIMARY KEY) WITHOUT ROWID;
CREATE TABLE reported (id BLOB PRIMARY KEY, status INTEGER NOT NULL, block BLOB NOT NULL)
    WITHOUT ROWID;
CREATE TABLE progress (one INTEGER PRIMARY KEY, tip BLOB NOT NULL, reach INTEGER NOT NULL,
    watched_receiving INTEGER NOT NULL, watched_change INTEGER NOT NULL,
    gap_limit INTEGER NOT NULL, genesis BLOB NOT NULL);
)";

/// Any database that lacks these tables gets them. Early releases ignore them, so they need no new
/// version. `marks` has the members of WalletProgress that `progress` lacks. `found` lists the
/// payments that spend the wallet's coins, but whose idempotency keys may be unknown here.
constexpr std::string_view later_tables = R"(
CREATE TABLE IF NOT EXISTS marks (one INTEGER PRIMARY KEY, work BLOB NOT NULL,
    reported_tip BLOB NOT NULL);
CREATE TABLE IF NOT EXISTS found (id BLOB PRIMARY KEY) WITHOUT ROWID;
CREATE TABLE IF NOT EXISTS requests (owner BLOB PRIMARY KEY, amount INTEGER NOT NULL,
    standing INTEGER NOT NULL, time INTEGER NOT NULL, height INTEGER NOT NULL) WITHOUT ROWID;
)";

/// Returns the absolute path, because SQLite could take a relative one for a URI.
std::string name_for_sqlite(const std::filesystem::path& path) {
    std::error_code ignored;
    return std::filesystem::absolute(path, ignored).string();
}

}  // namespace

WalletDatabase WalletDatabase::at(const std::filesystem::path& path) {
    WalletDatabase opened{sqlite::Database::open_existing(name_for_sqlite(path)), path};
    opened.database_.run("PRAGMA busy_timeout = 10000");
    opened.database_.run("PRAGMA fullfsync = ON");  // on macOS, fsync does not reach the disk
    return opened;
}

Result<WalletDatabase> WalletDatabase::open(const std::filesystem::path& path,
                                            const std::filesystem::path& wallet_file) {
    // SQLite takes an empty file for a new database, and gives its other files the same rights.
    if (!system::is_taken(path)) {
        const auto made = system::write_private_file(path, {}, system::Existing::keep, wallet_file);
        if (!made) return unexpected{made.error()};
    }
    WalletDatabase database = at(path);
    if (const auto ready = database.prepare_tables(); !ready) return unexpected{ready.error()};
    return database;
}

Result<WalletDatabase> WalletDatabase::open_backup(const std::filesystem::path& path) {
    WalletDatabase database = at(path);
    if (const auto known = database.check_kind(); !known) return unexpected{known.error()};
    return database;
}

/// `name` is a pattern for LIKE, so "%" asks whether there is any table.
bool WalletDatabase::has_table(std::string_view name) {
    return first_integer(
               database_,
               fmt::format("SELECT count(*) FROM sqlite_master WHERE name LIKE '{}'", name)) != 0;
}

/// Refuses a file that is no wallet database, or of a later version. A copy by SQLite's command
/// .dump has lost its id and version, so one of its tables identifies it.
Result<void> WalletDatabase::check_kind() {
    const std::int64_t id = first_integer(database_, "PRAGMA application_id");
    const std::int64_t version = first_integer(database_, "PRAGMA user_version");
    const bool is_ours = id == application_id || (id == 0 && has_table("sightings"));
    if (database_.failed()) return failure();
    if (!is_ours)
        return unexpected{input_error(path_.string() + " is no wallet database", "move it away")};
    if (version <= wallet_database_version) return {};
    return unexpected{
        input_error(fmt::format("{} has version {}, and this program knows only version {}",
                                path_.string(), version, wallet_database_version),
                    "use a later release of Bezant")};
}

/// Chooses the journal mode, and adds the tables and the id that the file lacks.
Result<void> WalletDatabase::prepare_tables() {
    const bool is_new = !has_table("%");
    if (auto known = is_new ? Result<void>{} : check_kind(); !known) return known;
    has_log_ = database_.use_log();  // so that readers hold up no write
    // SQLite syncs the truncation of a journal, but not its deletion, which is the default.
    if (!has_log_) database_.run("PRAGMA journal_mode = TRUNCATE");
    if (has_table("marks") && has_table("requests") &&
        first_integer(database_, "PRAGMA application_id") == application_id)
        return {};
    if (auto begun = begin(true); !begun) return begun;
    database_.run(fmt::format("{} {} PRAGMA application_id = {}; PRAGMA user_version = {}",
                              has_table("%") ? "" : tables, later_tables, application_id,
                              wallet_database_version));
    return commit();
}

/// Explains the last failure. If there is no lock and SQLite has no error, a row was invalid.
unexpected<Error> WalletDatabase::failure() const {
    const std::string name = "the wallet's database " + path_.string();
    if (database_.failed() ? database_.is_locked() : is_locked_)
        return unexpected{
            environment_error("another program has locked " + name, "end it, and try again")};
    if (database_.failed() && !database_.is_damaged()) {
        return unexpected{environment_error(name + " cannot be used: " + database_.error(),
                                            "check its owner, and the free space on the disk")};
    }
    return unexpected{input_error(
        name + " is damaged",
        "put a backup back with 'bezant wallet recover', or move it away: the money stays, "
        "but labels, idempotency keys and waiting payments are lost")};
}

/// SQLite 3.7.0 to 3.51.2 can lose a commit that another connection makes while a checkpoint starts
/// (sqlite.org/wal.html, "The WAL-Reset Bug"). So a second connection holds the write lock
/// meanwhile. The mode FULL would not do: it goes on without the lock if it cannot get it.
void WalletDatabase::checkpoint() {
    if (!has_log_ || database_.failed()) return;
    if (!guard_ || guard_->failed())
        guard_ = sqlite::Database::open_existing(name_for_sqlite(path_));
    if (!guard_->run_unless_locked("BEGIN IMMEDIATE") || guard_->failed()) return;
    (void)database_.run_unless_locked("PRAGMA wal_checkpoint(PASSIVE)");
    guard_->run("ROLLBACK");
    if (guard_->failed()) guard_.reset();  // it must not keep the lock
}

/// A checkpoint does nothing while another program reads or writes, so the log is synced, too.
Result<void> WalletDatabase::make_durable() {
    checkpoint();
    if (database_.failed()) return failure();
    const std::string log =
        system::resolve_links(path_).string() + (has_log_ ? "-wal" : "-journal");
    if (system::sync_file(log) || errno == ENOENT) return {};
    return unexpected{environment_error("cannot write " + log, "check the disk")};
}

Result<bool> WalletDatabase::is_damaged(const std::filesystem::path& path) {
    WalletDatabase opened = at(path);
    const sqlite::Database& plain = opened.database_;
    if (const auto ready = opened.prepare_tables(); !ready && !plain.is_damaged())
        return unexpected{ready.error()};
    Rows verdict{opened.database_, "PRAGMA integrity_check(1)"};
    const bool is_whole = verdict.step() && verdict.text() == "ok" && opened.read();
    if (plain.failed() && !plain.is_damaged()) return opened.failure();
    return !is_whole;
}

Result<void> WalletDatabase::copy_to(const std::filesystem::path& path) {
    database_.prepare("VACUUM INTO ?").bind(name_for_sqlite(path)).run();
    if (database_.failed()) return failure();
    return {};
}

/// Turns a copy of the database into a backup: a single file that also holds the wallet's file.
Result<void> WalletDatabase::put_wallet_file(ByteView file) {
    guard_.reset();  // only the last connection can end the log
    has_log_ = false;
    database_.run(
        "PRAGMA journal_mode = OFF; DROP TABLE IF EXISTS wallet_file; CREATE TABLE wallet_file "
        "(bytes BLOB NOT NULL)");
    database_.prepare("INSERT INTO wallet_file VALUES (?)").bind_bytes(file).run();
    if (database_.failed()) return failure();
    return {};
}

Bytes WalletDatabase::wallet_file() {
    if (!has_table("wallet_file")) return {};
    sqlite::Statement row = database_.prepare("SELECT bytes FROM wallet_file");
    const ByteView bytes = row.step() ? row.bytes(0) : ByteView{};
    return {bytes.begin(), bytes.end()};
}

}  // namespace bezant::node
