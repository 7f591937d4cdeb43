// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/base/uint256.hpp"
#include "system/sqlite/database.hpp"
#include "wallet/books/wallet_records.hpp"
#include "wallet/keys/keyring.hpp"

namespace bezant::node {

inline constexpr std::int64_t wallet_database_version = 1;

/// How far a wallet has read the chain. While the node's tip has less work than `work`, the node
/// may lack blocks that the wallet has seen, so the wallet is not up to date.
struct WalletProgress {
    BlockHash tip;  ///< the last block that was read; zero if none was
    Height reach;   ///< the height of `work`; it gives a lower bound if no work was stored
    /// The number of keys of each branch whose coins up to `tip` are all known.
    std::array<std::size_t, keys::key_branches.size()> watched{};
    std::uint32_t gap_limit = 0;  ///< the one with which the blocks were read
    BlockHash genesis{};          ///< of the network; zero if no block was read
    Uint256 work{};            ///< the highest chain work that was read; zero from an early release
    BlockHash reported_tip{};  ///< the owner was told of all payments that are confirmed up to here

    friend bool operator==(const WalletProgress&, const WalletProgress&) = default;
};

/// The state of a payment that the owner was last told of: its status, and its block if it has one.
using Reported = std::pair<PaymentStatus, BlockHash>;

/// All that a wallet's database holds besides the keys.
struct WalletContent {
    PaymentGraph graph;         ///< the transactions, and the blocks in which they were seen
    WalletRecords records;      ///< labels, requests and idempotency keys
    std::set<Hash256> imports;  ///< hashes of the items that were imported from early releases
    /// Payments that spend the wallet's coins, but were not made or submitted with this database.
    /// Such a payment may have had an idempotency key that `records` lacks.
    std::set<TransactionId> found;
    WalletProgress progress;
};

/// The SQLite file with a wallet's payments, records and public keys (docs/spec/formats.md, "Wallet
/// database"). To change it, call `begin`, any `put`, and `commit`, which reports their errors.
/// While one process uses the wallet, others may read the database, and change only its keys.
class WalletDatabase {
public:
    /// Opens or creates the database. If root creates it, it gets the owner of `wallet_file`.
    [[nodiscard]] static Result<WalletDatabase> open(const std::filesystem::path& path,
                                                     const std::filesystem::path& wallet_file);

    /// Opens a backup, and changes nothing in it.
    [[nodiscard]] static Result<WalletDatabase> open_backup(const std::filesystem::path& path);
    /// Reads and checks all of a database. One of another kind or version is an error.
    [[nodiscard]] static Result<bool> is_damaged(const std::filesystem::path& path);
    /// Fills an empty file with a copy of the database as it is at one moment.
    [[nodiscard]] Result<void> copy_to(const std::filesystem::path& path);
    /// Turns a copy into a backup: stores the wallet's file in it, and ends write-ahead logging.
    [[nodiscard]] Result<void> put_wallet_file(ByteView file);
    /// Returns the wallet's file of a backup; it is empty for any other database.
    [[nodiscard]] Bytes wallet_file();

    /// Syncs all that can be read. A process that ended between its write and its sync may have
    /// left a payment that is readable, but that a loss of power would still take away.
    [[nodiscard]] Result<void> make_durable();
    /// Moves what it can from SQLite's log into the database's own file, without waiting. Does
    /// nothing while another program writes.
    void checkpoint();
    [[nodiscard]] Result<WalletContent> read();
    /// Reads as `read` does, and refuses the database of another network.
    [[nodiscard]] Result<WalletContent> read_for(const BlockHash& genesis);
    [[nodiscard]] std::optional<Reported> reported(const TransactionId& payment);
    /// Adds the database's keys, counts of used and issued keys, and gap limit to a keyring. Fails
    /// if the database is another wallet's.
    [[nodiscard]] Result<void> merge_keys_into(keys::Keyring& keyring);

    /// Begins a transaction. A durable one survives a loss of power; any survives a kill.
    /// Fails if another program has a lock. Only a durable one waits for the lock, at most two
    /// seconds. After such a timeout, no `begin` waits again until one has succeeded.
    [[nodiscard]] Result<void> begin(bool is_durable);
    /// Returns whether the last `begin` has failed.
    [[nodiscard]] bool is_locked() const { return is_locked_; }
    void put(const keys::AccountKeys& keys);
    void put(const PaymentFacts& payment);
    void put(const IdempotencyRecord& record);
    void put(const LabelSubject& subject, std::string_view label);
    void put(const WalletRecords& records);
    void put(const TransactionId& payment, const Reported& reported);
    void put(const WalletProgress& progress);
    void put_found(const TransactionId& payment);
    void put_import(const Hash256& hash);
    [[nodiscard]] Result<void> commit();

private:
    WalletDatabase(sqlite::Database database, std::filesystem::path path)
        : database_(std::move(database)), path_(std::move(path)) {}

    [[nodiscard]] static WalletDatabase at(const std::filesystem::path& path);
    [[nodiscard]] bool has_table(std::string_view name);
    [[nodiscard]] Result<void> check_kind();
    [[nodiscard]] Result<void> prepare_tables();
    [[nodiscard]] bool read_payments(PaymentGraph& graph);
    [[nodiscard]] bool read_records(WalletContent& content);
    [[nodiscard]] bool read_progress(WalletContent& content);
    [[nodiscard]] sqlite::Statement& statement(const char* text);
    [[nodiscard]] unexpected<Error> failure() const;

    sqlite::Database database_;
    std::optional<sqlite::Database> guard_;  ///< holds the write lock during a checkpoint
    std::filesystem::path path_;
    bool has_log_ = false;  ///< a write-ahead log; otherwise SQLite uses a rollback journal
    bool is_locked_ = false;
    bool has_waited_ = false;  ///< for a lock, in vain, since the last `begin` that succeeded
    std::map<const char*, sqlite::Statement> statements_;  ///< by the address of the SQL literal
};

/// Returns a light wallet's payment as the database keeps it: without the blocks in which it was
/// seen. Those may come from a lying server, so a node must find them itself.
[[nodiscard]] inline PaymentFacts without_blocks(PaymentFacts facts) {
    facts.sightings.clear();
    return facts;
}

}  // namespace bezant::node
