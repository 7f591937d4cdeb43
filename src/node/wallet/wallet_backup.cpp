// SPDX-License-Identifier: Apache-2.0
#include "node/wallet/wallet_backup.hpp"

#include <fmt/format.h>

#include "core/ledger/codec.hpp"
#include "node/wallet/legacy/light_import.hpp"
#include "node/wallet/light_store.hpp"
#include "node/wallet/shared_wallet_file.hpp"
#include "system/file_lock.hpp"
#include "system/files.hpp"
#include "system/private_file.hpp"

namespace bezant::node {

namespace {

using Path = std::filesystem::path;

Path unused_name(const Path& path, std::string_view ending) {
    for (int number = 1;; ++number)
        if (Path name = fmt::format("{}.{}-{}", path.string(), ending, number);
            !system::is_taken(name))
            return name;
}

BackupSummary summary_of(const WalletContent& content) {
    return {content.graph.all().size(), content.records.labels.size(),
            content.records.orders.size(), content.records.requests.size()};
}

/// Imports the labels, idempotency keys and unconfirmed payments that an earlier release kept in
/// the light wallet's file (`path` with ".light" added), if there is one.
Result<void> add_light_records(const Path& path, const keys::WalletFile& file,
                               WalletDatabase& database) {
    if (!has_light_file(path)) return {};
    const auto stored = read_light_file(path.string(), file);
    if (!stored) return unexpected{stored.error()};
    return import_light_records(*stored, database);
}

/// Builds the backup in the empty file `draft`, and reads it back as a check.
Result<BackupSummary> draft_backup(const BackupPaths& paths, const Path& draft) {
    const auto file = read_wallet_file(paths.wallet);
    if (!file) return unexpected{file.error()};
    const Path source = find_database(paths.wallet, *file, paths.node_folder);
    const bool has_database = system::is_taken(source);
    if (has_database) {
        auto database = WalletDatabase::open(source, paths.wallet);
        if (!database) return unexpected{database.error()};
        keys::Keyring keyring = file->keyring();
        auto done = database->merge_keys_into(keyring);
        if (done) done = database->copy_to(draft);
        if (!done) return unexpected{done.error()};
    }
    auto copy = WalletDatabase::open(draft, {});
    if (!copy) return unexpected{copy.error()};
    if (const auto added = add_light_records(paths.wallet, *file, *copy); !added)
        return unexpected{added.error()};
    if (const auto put = copy->put_wallet_file(encoded(*file)); !put)
        return unexpected{put.error()};
    const auto content = copy->read();
    if (!content) return unexpected{content.error()};
    BackupSummary summary = summary_of(*content);
    summary.had_database = has_database;
    return summary;
}

/// Returns the wallet's file with the backup's keys and counts merged in. A file that exists keeps
/// its password; a missing one comes from the backup. `genesis` is that of the backup's database.
Result<keys::WalletFile> file_to_recover(const BackupPaths& paths, WalletDatabase& backup,
                                         const BlockHash& genesis) {
    const auto saved = keys::wallet_file_from_bytes(backup.wallet_file());
    auto file = saved && !system::is_taken(paths.wallet) ? *saved : read_wallet_file(paths.wallet);
    if (!file) {
        file.error().advice = saved
                                  ? "move it away"
                                  : "this backup has no keys, so run 'bezant wallet restore' first";
        return file;
    }
    keys::Keyring keyring = file->keyring();
    if ((saved &&
         (saved->genesis != file->genesis || !keyring.merge(saved->keys, saved->gap_limit))) ||
        (!genesis.is_zero() && genesis != file->genesis) || !backup.merge_keys_into(keyring)) {
        return unexpected{input_error(fmt::format("{} is a backup of another wallet than {}",
                                                  paths.backup.string(), paths.wallet.string()),
                                      "give the wallet a new name")};
    }
    file->keys = keyring.keys();
    file->gap_limit = keyring.gap_limit();
    return file;
}

/// Renames a damaged database, and returns its new name. SQLite's side files are renamed first, so
/// that an interruption cannot leave an old log beside a new database.
Result<std::optional<Path>> move_away_if_damaged(const Path& path) {
    if (!system::is_taken(path)) return std::nullopt;
    const auto is_damaged = WalletDatabase::is_damaged(path);
    if (!is_damaged) return unexpected{is_damaged.error()};
    if (!*is_damaged) return std::nullopt;
    Path away = unused_name(path, "damaged");
    std::error_code error;
    for (const char* ending : {"-shm", "-wal", "-journal", ""}) {
        if (system::is_taken(path.string() + ending))
            std::filesystem::rename(path.string() + ending, away.string() + ending, error);
        if (error)
            return unexpected{environment_error(
                fmt::format("cannot rename {}: {}", path.string(), error.message()))};
    }
    return away;
}

/// Adds `saved`, the content of `backup`, to `database`. Where both have a label, that of
/// `database` stays.
Result<void> add_content(WalletDatabase& database, WalletDatabase& backup,
                         const WalletContent& saved) {
    auto content = database.read();
    if (!content) return unexpected{content.error()};
    if (auto begun = database.begin(true); !begun) return begun;
    for (const PaymentFacts& facts : saved.graph.all()) {
        if (const PaymentFacts* const changed = content->graph.add(facts)) database.put(*changed);
        if (const auto told = backup.reported(facts.id); told && !database.reported(facts.id))
            database.put(facts.id, *told);
    }
    WalletRecords records = saved.records;
    std::erase_if(records.labels,
                  [&](const auto& each) { return content->records.labels.contains(each.first); });
    database.put(records);
    for (const TransactionId& id : saved.found) database.put_found(id);
    for (const Hash256& hash : saved.imports) database.put_import(hash);
    WalletProgress progress =
        saved.progress.work > content->progress.work ? saved.progress : content->progress;
    progress.tip = {};  // so that the wallet reads the chain again
    database.put(progress);
    return database.commit();
}

}  // namespace

Result<void> merge_database(const Path& other, WalletDatabase& database, keys::Keyring& keyring) {
    {
        auto source = WalletDatabase::open_backup(other);
        const auto content = source ? source->read() : unexpected{source.error()};
        if (!content) return unexpected{content.error()};
        if (auto merged = source->merge_keys_into(keyring); !merged) return merged;
        if (auto added = add_content(database, *source, *content); !added) return added;
    }
    std::error_code ignored;  // a file that keeps its name is only merged again
    std::filesystem::rename(other, unused_name(other, "merged"), ignored);
    return {};
}

Result<BackupSummary> write_backup(const BackupPaths& paths) {
    const Path draft = unused_name(paths.backup, "draft");
    if (const auto made = system::write_private_file(draft, {}, system::Existing::keep); !made)
        return unexpected{made.error()};
    auto summary = draft_backup(paths, draft);
    const auto bytes = system::read_file(draft, SIZE_MAX / 2);
    std::error_code ignored;
    std::filesystem::remove(draft, ignored);
    if (!summary) return summary;
    if (!bytes) return unexpected{bytes.error()};
    if (const auto written =
            system::write_private_file(paths.backup, *bytes, system::Existing::keep);
        !written)
        return unexpected{written.error()};
    return summary;
}

Result<BackupSummary> recover_from_backup(const BackupPaths& paths) {
    auto use = system::FileLock::to_use(paths.wallet);
    if (!use)
        return unexpected{environment_error(use.error().what,
                                            "a node keeps its wallet in memory, so stop it first")};
    auto backup = WalletDatabase::open_backup(paths.backup);
    const auto saved = backup ? backup->read() : unexpected{backup.error()};
    if (!saved) {
        return unexpected{input_error(
            read_wallet_file(paths.backup) ? paths.backup.string() + " is a wallet, and no backup"
                                           : saved.error().what,
            "name the wallet first, and then a file that 'bezant wallet backup' wrote")};
    }
    const auto file = file_to_recover(paths, *backup, saved->progress.genesis);
    if (!file) return unexpected{file.error()};
    if (!system::is_taken(paths.wallet)) {
        const auto written =
            system::write_private_file(paths.wallet, encoded(*file), system::Existing::keep);
        if (!written) return unexpected{written.error()};
    }
    const Path path = find_database(paths.wallet, *file, paths.node_folder);
    const auto damaged = move_away_if_damaged(path);
    if (!damaged) return unexpected{damaged.error()};
    const bool had_database = system::is_taken(path);
    auto database = WalletDatabase::open(
        path, path == database_beside(paths.wallet) ? paths.wallet : paths.node_folder);
    if (!database) return unexpected{database.error()};
    keys::Keyring keyring = file->keyring();
    // Payment requests made after the backup may use further addresses. So one more counts as
    // issued: it has no record, and that makes the next request skip some (UserWallet::next_index).
    if (!had_database)
        keyring.note_issued(std::max(file->keys.front().used, file->keys.front().issued) + 1);
    if (const auto changed = change_wallet(paths.wallet, &*database, keyring); !changed)
        return unexpected{changed.error()};
    if (const auto added = add_content(*database, *backup, *saved); !added)
        return unexpected{added.error()};
    if (const auto added = add_light_records(paths.backup, *file, *database); !added)
        return unexpected{added.error()};
    const auto all = database->read();
    if (!all) return unexpected{all.error()};
    BackupSummary summary = summary_of(has_light_file(paths.backup) ? *all : *saved);
    summary.had_database = had_database;
    summary.damaged = *damaged;
    return summary;
}

}  // namespace bezant::node
