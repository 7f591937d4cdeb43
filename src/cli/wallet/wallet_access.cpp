// SPDX-License-Identifier: Apache-2.0
#include "cli/wallet/wallet_access.hpp"

#include <fmt/format.h>

#include <filesystem>

#include "cli/client/secret_input.hpp"
#include "system/files.hpp"

namespace bezant::cli {

namespace {

/// Far more than a wallet file with the keys of the largest gap limit, or a payment that fills a
/// block.
constexpr std::size_t small_file_bytes_max = std::size_t{256} << 20U;

}  // namespace

Result<Bytes> read_small_file(const std::string& path, std::string_view advice) {
    auto bytes = system::read_file(path, small_file_bytes_max);
    if (!bytes) bytes.error().advice = advice;
    return bytes;
}

Result<void> write_durably(const std::filesystem::path& path, ByteView bytes,
                           system::Existing existing) {
    const auto written = system::write_private_file(path, bytes, existing);
    if (written) return {};
    std::error_code ignored;
    const bool name_is_taken =
        existing == system::Existing::keep &&
        std::filesystem::exists(std::filesystem::symlink_status(path, ignored));
    return unexpected{Error{.what = written.error().what,
                            .advice = written.error().advice,
                            .kind = name_is_taken ? ErrorKind::input : ErrorKind::environment}};
}

Result<keys::WalletFile> read_wallet(const std::string& path) {
    const auto bytes =
        read_small_file(path, "name a wallet file, as 'bezant wallet create' writes it");
    if (!bytes) return unexpected{bytes.error()};
    auto file = keys::wallet_file_from_bytes(*bytes);
    if (file) return std::move(*file);
    return unexpected{input_error(
        fmt::format("{} is not a whole wallet file: {}", path, to_text(file.error())),
        "it may be another kind of file, or damaged; 'bezant wallet restore' restores the "
        "wallet from its seed phrase")};
}

Result<void> write_wallet(const std::string& path, const keys::WalletFile& file,
                          system::Existing existing) {
    if (existing == system::Existing::keep) return write_durably(path, encoded(file), existing);
    return write_durably(system::resolve_links(path), encoded(file), existing);
}

Result<keys::Keyring> unlock_keyring(const keys::WalletFile& file,
                                     const std::string& password_file) {
    if (!file.secret) {
        return unexpected{input_error("this is a watch-only wallet: it has no secret",
                                      "name the wallet file that it was exported from")};
    }
    const auto passwords = passwords_from(password_file);
    if (!passwords) return unexpected{passwords.error()};
    auto secret = keys::open_secret(file, as_text(passwords->front()));
    if (!secret && passwords->size() > 1)
        secret = keys::open_secret(file, as_text(passwords->back()));
    if (!secret) {
        const std::string what{keys::to_text(secret.error())};
        return unexpected{secret.error() == keys::SecretError::out_of_memory
                              ? environment_error(what, "close other programs and try again")
                              : input_error(what, "nothing was signed or written")};
    }
    keys::Keyring keyring = file.keyring();
    if (const auto unlocked = keyring.unlock(secret->seed()); !unlocked) {
        return unexpected{
            input_error(std::string{keys::to_text(unlocked.error())},
                        "restore the wallet from its seed phrase with 'bezant wallet restore'")};
    }
    return keyring;
}

}  // namespace bezant::cli
