// SPDX-License-Identifier: Apache-2.0
#include "cli/wallet/wallet_access.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include "cli/client/node_call.hpp"
#include "cli/client/secret_input.hpp"
#include "system/entropy.hpp"
#include "system/files.hpp"

namespace bezant::cli {

namespace {

/// This limit, 256 MiB, is far above the size of a payment that fills a block.
constexpr std::size_t small_file_bytes_max = std::size_t{256} << 20U;

}  // namespace

Result<Bytes> read_small_file(const std::string& path, std::string_view advice) {
    auto bytes = system::read_file(path, small_file_bytes_max);
    if (!bytes) bytes.error().advice = advice;
    return bytes;
}

Result<void> write_new_file(const std::filesystem::path& path, ByteView bytes) {
    const bool was_taken = system::is_taken(path);
    auto written = system::write_private_file(path, bytes, system::Existing::keep);
    if (written || was_taken) return written;
    // If only the sync of the folder failed, the file exists and must be removed. A file with other
    // content was written by somebody else, and stays.
    std::error_code ignored;
    if (const auto left = system::read_file(path, bytes.size());
        left && std::ranges::equal(*left, bytes))
        std::filesystem::remove(path, ignored);
    return written;
}

CLI::Option* add_wallet_file(CLI::App& app, std::string& path, const std::string& help) {
    return app.add_option("file,--wallet", path, help + ". The flag's name may be left out")
        ->option_text("FILE");
}

void add_password_file(CLI::App& app, std::string& password_file) {
    app.add_option("--password-file", password_file,
                   "Read the password from the first line of this file instead of asking for it")
        ->option_text("FILE");
}

Result<std::unique_ptr<node::WalletDatabase>> database_of(const std::string& path) {
    const std::filesystem::path beside = node::database_beside(path);
    if (!system::is_taken(beside)) return nullptr;
    auto database = node::WalletDatabase::open(beside, path);
    if (!database) return unexpected{database.error()};
    return std::make_unique<node::WalletDatabase>(*std::move(database));
}

Result<keys::WalletFile> change_wallet(const std::string& path, keys::Keyring& keyring) {
    const auto database = database_of(path);
    if (!database) return unexpected{database.error()};
    return node::change_wallet(path, database->get(), keyring);
}

Result<keys::WalletFile> sealed_wallet(const BlockHash& genesis, const keys::Keyring& keyring,
                                       const keys::WalletSecret& secret,
                                       const SecretBuffer& password) {
    const SealLock lock{.cost = seal_cost_default,
                        .salt = system::random_bytes<SealSalt>(),
                        .nonce = system::random_bytes<SealNonce>()};
    auto file = keys::make_wallet_file(genesis, keyring, secret, as_text(password), lock);
    if (file) return *std::move(file);
    return unexpected{environment_error(std::string{keys::to_text(file.error())},
                                        "close other programs and try again")};
}

Result<keys::WalletSecret> secret_of(const keys::WalletFile& file, const std::string& password_file,
                                     std::vector<SecretBuffer>* right_password) {
    if (!file.secret) {
        return unexpected{input_error("this is a watch-only wallet: it has no secret",
                                      "name the wallet file that it was exported from")};
    }
    // A password file may give two candidates: its line converted to UTF-8, and its raw bytes.
    const auto passwords = passwords_from(password_file);
    if (!passwords) return unexpected{passwords.error()};
    auto secret = keys::open_secret(file, as_text(passwords->front()));
    if (right_password != nullptr)
        *right_password = {secret ? passwords->front() : passwords->back()};
    if (!secret && passwords->size() > 1)
        secret = keys::open_secret(file, as_text(passwords->back()));
    if (!secret) {
        const std::string what{keys::to_text(secret.error())};
        return unexpected{secret.error() == keys::SecretError::out_of_memory
                              ? environment_error(what, "close other programs and try again")
                              : input_error(what, std::string{advice_on_password})};
    }
    return *std::move(secret);
}

Result<keys::Keyring> unlock_keyring(const keys::WalletFile& file,
                                     const std::string& password_file) {
    const auto secret = secret_of(file, password_file);
    if (!secret) return unexpected{secret.error()};
    keys::Keyring keyring = file.keyring();
    if (const auto unlocked = keyring.unlock(secret->seed()); !unlocked) {
        return unexpected{
            input_error(std::string{keys::to_text(unlocked.error())},
                        "restore the wallet from its seed phrase with 'bezant wallet restore'")};
    }
    return keyring;
}

}  // namespace bezant::cli
