// SPDX-License-Identifier: Apache-2.0
// Reads and changes a wallet's file of keys, which a running node and `bezant wallet` may use at
// the same time, and finds the wallet's database. `file.keys` has two branches of keys:
// `front()` is for receiving, and the other is for change.
#include "node/wallet/shared_wallet_file.hpp"

#include <fmt/format.h>

#include <utility>

#include "core/base/check.hpp"
#include "core/base/hex.hpp"
#include "system/file_lock.hpp"
#include "system/files.hpp"
#include "system/private_file.hpp"

namespace bezant::node {

Result<keys::WalletFile> read_wallet_file(const std::filesystem::path& path) {
    constexpr std::size_t bytes_max = std::size_t{256} << 20U;  // eight million keys
    auto bytes = system::read_file(path, bytes_max);
    if (!bytes) {
        bytes.error().advice = "name a wallet file, as 'bezant wallet create' writes it";
        return unexpected{bytes.error()};
    }
    auto file = keys::wallet_file_from_bytes(*bytes);
    if (file) return *std::move(file);
    return unexpected{input_error(
        fmt::format("{} is not a whole wallet file: {}", path.string(), to_text(file.error())),
        "it may be another kind of file, or damaged; 'bezant wallet restore' restores the "
        "wallet from its seed phrase")};
}

std::filesystem::path database_beside(const std::filesystem::path& wallet_file) {
    return system::resolve_links(wallet_file) += ".db";
}

std::filesystem::path spare_database(const keys::WalletFile& file,
                                     const std::filesystem::path& spare_folder) {
    const PublicKeyHash id = public_key_hash(file.keys.front().keys.front());
    return spare_folder / ("wallet-" + to_hex(id.view().first(8)) + ".db");
}

/// The node's `spare_folder` takes the database if the wallet's folder is not writable. A database
/// that exists stays in use when those permissions change.
std::filesystem::path find_database(const std::filesystem::path& path, const keys::WalletFile& file,
                                    const std::filesystem::path& spare_folder) {
    std::filesystem::path beside = database_beside(path);
    if (system::is_taken(beside) || spare_folder.empty() || file.keys.front().keys.empty())
        return beside;
    const std::filesystem::path spare = spare_database(file, spare_folder);
    const bool is_writable = system::may_write(beside.parent_path() / ".");
    return system::is_taken(spare) || !is_writable ? spare : beside;
}

// File and database are merged first, so that an old copy of either issues no address again.
Result<keys::WalletFile> change_wallet(const std::filesystem::path& path, WalletDatabase* database,
                                       keys::Keyring& keyring, const WalletChange& change) {
    const auto lock = system::FileLock::to_change(path);
    if (!lock) return unexpected{lock.error()};
    auto file = read_wallet_file(path);
    if (!file) return file;
    const keys::WalletFile before = *file;
    if (!keyring.merge(file->keys, file->gap_limit)) {
        return unexpected{input_error(path.string() + " has other keys than when it was opened",
                                      "put the wallet back, or start again")};
    }
    auto done = database == nullptr ? Result<void>{} : database->merge_keys_into(keyring);
    file->keys = keyring.keys();
    file->gap_limit = keyring.gap_limit();
    if (done && change) done = change(*file);
    // The durable transaction begins first, so a locked database leaves the file unchanged.
    if (done && database != nullptr) done = database->begin(true);
    if (!done) return unexpected{done.error()};
    if (*file != before) {
        done = system::write_private_file(system::resolve_links(path), encoded(*file),
                                          system::Existing::replace, path);
    }
    if (database != nullptr) {
        if (done) database->put(file->keys);
        // The transaction must end even if the file was not written; it is empty then.
        if (auto committed = database->commit(); done) done = std::move(committed);
    }
    if (!done) return unexpected{done.error()};
    CHECK(keyring.merge(file->keys, file->gap_limit), "a change keeps the keys");
    return file;
}

Result<PublicKeyHash> issue_address(const std::filesystem::path& path, WalletDatabase* database,
                                    keys::Keyring& keyring, const AddressChoice& choose) {
    PublicKeyHash owner;
    const auto changed =
        change_wallet(path, database, keyring, [&](keys::WalletFile& file) -> Result<void> {
            const auto key = choose ? choose() : keyring.next_to_issue(keys::KeyBranch::receiving);
            if (!key) return unexpected{input_error(std::string{to_text(key.error())})};
            file.keys.front().issued = key->index + 1;
            owner = public_key_hash(keyring.public_key(*key));
            return {};
        });
    if (!changed) return unexpected{changed.error()};
    return owner;
}

Result<SecretBytes<64>> unsealed_seed(const keys::WalletFile& file, std::string_view password) {
    if (!file.secret) return unexpected{input_error("this wallet only watches")};
    const auto secret = keys::open_secret(file, password);
    if (!secret) return unexpected{input_error(std::string{to_text(secret.error())})};
    return secret->seed();
}

}  // namespace bezant::node
