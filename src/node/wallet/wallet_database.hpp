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

/// How far a wallet has read the chain.
struct WalletProgress {
    BlockHash tip;  ///< the last block that was read; zero if none was
    Height reach;   ///< of the block with `work`; released programs need it
    /// The number of keys of each branch whose coins up to `tip` are all known.
    std::array<std::size_t, keys::key_branches.size()> watched{};
    std::uint32_t gap_limit = 0;  ///< with which the blocks were read
    BlockHash genesis{};          ///< of the network; zero if no block was read
    Uint256 work{};  ///< the most of any chain that was read; zero if a released program read it
    BlockHash reported_tip{};  ///< the owner was told of all payments that are confirmed up to here

    friend bool operator==(const WalletProgress&, const WalletProgress&) = default;
};

/// The state of a payment that the owner was last told of: its status, and its block if it has one.
using Reported = std::pair<PaymentStatus, BlockHash>;

/// All that a wallet's database holds besides the keys.
struct WalletContent {
    PaymentGraph graph;
    WalletRecords records;
    std::set<Hash256> imports;  ///< hashes of released records that it has
    /// The wallet's own payments that it did not make or submit with this database. They may have
    /// had an idempotency key.
    std::set<TransactionId> found;
    WalletProgress progress;
};

/// A wallet's database (docs/spec/formats.md, "Wallet database"). Changes are gathered in a
/// transaction until `commit`. Beside the process that uses the wallet, others read, and change
/// only the keys.
class WalletDatabase {
public:
    /// Opens the database, or creates it for the owner of the wallet's file.
    [[nodiscard]] static Result<WalletDatabase> open(const std::filesystem::path& path,
                                                     const std::filesystem::path& wallet_file);

    /// Opens a backup, and changes nothing in it.
    [[nodiscard]] static Result<WalletDatabase> open_backup(const std::filesystem::path& path);
    /// Reads and checks all of a database. One of another kind or version is an error.
    [[nodiscard]] static Result<bool> is_damaged(const std::filesystem::path& path);
    /// Fills an empty file with a copy of the database as it is at one moment.
    [[nodiscard]] Result<void> copy_to(const std::filesystem::path& path);
    /// A backup holds the wallet's file, too. The result is empty if this is a plain copy.
    [[nodiscard]] Result<void> put_wallet_file(ByteView file);
    [[nodiscard]] Bytes wallet_file();

    /// Puts all that can be read on the disk. A process that ended between its write and its sync
    /// leaves a payment that a loss of power would still take away.
    [[nodiscard]] Result<void> make_durable();
    /// Moves what it can from SQLite's log into the database's own file, without waiting. Does
    /// nothing while another program writes.
    void checkpoint();
    [[nodiscard]] Result<WalletContent> read();
    /// Does that, and refuses the database of another network.
    [[nodiscard]] Result<WalletContent> read_for(const BlockHash& genesis);
    [[nodiscard]] std::optional<Reported> reported(const TransactionId& payment);
    /// Adds the keys, the counts and the gap limit of the database to a keyring. Fails if it is
    /// another wallet's.
    [[nodiscard]] Result<void> merge_keys_into(keys::Keyring& keyring);

    /// Begins a transaction. A durable one survives a loss of power; any survives a kill.
    /// Fails if another program has a lock. Only a durable one waits for that, at most two seconds,
    /// and not again before one has succeeded.
    [[nodiscard]] Result<void> begin(bool is_durable);
    /// Returns whether the last `begin` has failed.
    [[nodiscard]] bool is_locked() const { return is_locked_; }
    void put(const keys::AccountKeys& keys);
    void put(const PaymentFacts& payment);
    void put(const IdempotencyRecord& invoice);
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
    bool has_log_ = false;  ///< otherwise SQLite uses a rollback journal
    bool is_locked_ = false;
    bool has_waited_ = false;
    std::map<const char*, sqlite::Statement> statements_;  ///< by their text, which is a literal
};

/// Returns a light wallet's payment as the database keeps it. A node reads blocks itself, because a
/// light wallet's may be a liar's.
[[nodiscard]] inline PaymentFacts without_blocks(PaymentFacts facts) {
    facts.sightings.clear();
    return facts;
}

}  // namespace bezant::node
