// SPDX-License-Identifier: Apache-2.0
#include "cli/wallet/new_wallet.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <iterator>

#include "cli/client/secret_input.hpp"
#include "cli/common/fitted_text.hpp"
#include "cli/wallet/seed_phrase.hpp"
#include "cli/wallet/wallet_access.hpp"
#include "core/crypto/mnemonic.hpp"
#include "core/ledger/codec.hpp"
#include "system/entropy.hpp"
#include "system/os/terminal.hpp"

namespace bezant::cli {

NewWallet::NewWallet(keys::WalletSecret secret, std::string_view address_prefix,
                     std::uint32_t account, std::uint32_t gap_limit)
    : secret_(std::move(secret)),
      keyring_({.coin_type = keys::coin_type_of(address_prefix), .account = account}, gap_limit) {
    CHECK(keyring_.unlock(secret_.seed()), "a keyring without keys takes any seed");
}

PublicKeyHash NewWallet::issue() {
    return public_key_hash(keyring_.public_key(keyring_.issue(keys::KeyBranch::receiving).value()));
}

Result<void> NewWallet::write(const std::string& path, const WalletNetwork& network,
                              const std::string& password_file) const {
    const auto password = new_password_from(password_file);
    if (!password) return unexpected{password.error()};
    auto file = sealed_wallet(network.genesis, keyring_, secret_, *password);
    if (!file) return unexpected{file.error()};
    file->currency = network.currency;
    return write_new_file(path, encoded(*file));
}

Result<void> NewWallet::write_and_show_seed_phrase(const std::string& path,
                                                   const WalletNetwork& network,
                                                   const std::string& password_file,
                                                   const std::string& remark) const {
    if (auto written = write(path, network, password_file); !written) return written;
    std::string said = fitted_text(system::standard_output, summary(path, network));
    if (!remark.empty()) said += fitted_text(system::standard_output, remark);
    said += fitted_text(
        system::standard_output,
        "Write this seed phrase on paper, and show it to nobody. It is not shown again,\n"
        "and anybody who has it can spend the money.");
    // One write prints all, so a pipe whose reader stops after the first line causes no failure.
    SecretBuffer text = secret_copy(as_bytes(said + '\n'));
    std::ranges::copy(seed_phrase_lines(secret_.entropy), std::back_inserter(text));
    text.push_back('\n');
    return print_or_remove(text, {&path, 1});
}

std::string NewWallet::summary(const std::string& path, const WalletNetwork& network) const {
    return fmt::format("{}: a wallet on network {}, account {}", path, network.name,
                       keyring_.account().account);
}

json::object NewWallet::in_json(const std::string& path, const WalletNetwork& network) const {
    return {{"wallet", path},
            {"network", network.name},
            {"account", keyring_.account().account},
            {"gap_limit", keyring_.gap_limit()}};
}

json::object NewWallet::with_seed_phrase(const std::string& path,
                                         const WalletNetwork& network) const {
    json::object object = in_json(path, network);
    object["seed_phrase"] = as_text(mnemonic_phrase(secret_.entropy));
    return object;
}

Result<void> print_or_remove(ByteView text, std::span<const std::string> paths) {
    if (print_secret(text)) return {};
    const Error failure = environment_error(
        fmt::format("{} was removed, because its seed phrase cannot be printed ({})", paths.back(),
                    std::strerror(errno)),
        "repeat the command with its output on a terminal, or on a disk that has room");
    std::error_code ignored;
    for (const std::string& path : paths) std::filesystem::remove(path, ignored);
    return unexpected{failure};
}

SecretBuffer fresh_entropy(std::size_t words) {
    SecretBuffer entropy(words * 4 / 3);  // in BIP 39, three words hold four bytes
    system::fill_with_entropy(entropy);
    return entropy;
}

}  // namespace bezant::cli
