// SPDX-License-Identifier: Apache-2.0
#include "cli/wallet/new_wallet.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <iterator>

#include "cli/client/fitted_text.hpp"
#include "cli/client/secret_input.hpp"
#include "cli/wallet/seed_phrase.hpp"
#include "cli/wallet/wallet_access.hpp"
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

Result<std::string> NewWallet::write_sealed(const std::string& path, const WalletNetwork& network,
                                            const std::string& password_file) const {
    const auto password = new_password_from(password_file);
    if (!password) return unexpected{password.error()};
    auto file = sealed_wallet(network.genesis, keyring_, secret_, *password);
    if (!file) return unexpected{file.error()};
    file->currency = network.currency;
    if (auto written = write_new_file(path, encoded(*file)); !written)
        return unexpected{written.error()};
    return fitted_text(system::standard_output,
                       fmt::format("{}: a wallet on network {}, account {}", path, network.name,
                                   keyring_.account().account));
}

Result<void> NewWallet::write(const std::string& path, const WalletNetwork& network,
                              const std::string& password_file) const {
    const auto said = write_sealed(path, network, password_file);
    if (!said) return unexpected{said.error()};
    fmt::print("{}", *said);
    return {};
}

Result<void> NewWallet::write_and_show_words(const std::string& path, const WalletNetwork& network,
                                             const std::string& password_file,
                                             const std::string& remark) const {
    auto said = write_sealed(path, network, password_file);
    if (!said) return unexpected{said.error()};
    if (!remark.empty()) *said += fitted_text(system::standard_output, remark);
    *said += fitted_text(
        system::standard_output,
        "These words are the wallet. Write them down, and show them to nobody: they are not shown\n"
        "again, and whoever has them has the money.");
    // All goes out in one write, so that a reader of the first line alone causes no failure.
    SecretBuffer text = secret_copy(as_bytes(*said + '\n'));
    std::ranges::copy(seed_phrase_lines(secret_.entropy), std::back_inserter(text));
    text.push_back('\n');
    if (print_secret(text)) return {};
    const Error failure = environment_error(
        fmt::format("{} was removed, because its seed phrase cannot be printed ({})", path,
                    std::strerror(errno)),
        "repeat the command with its output on a terminal, or on a disk that has room");
    std::error_code ignored;
    std::filesystem::remove(path, ignored);
    return unexpected{failure};
}

SecretBuffer fresh_entropy(std::size_t words) {
    SecretBuffer entropy(words * 4 / 3);
    system::fill_with_entropy(entropy);
    return entropy;
}

}  // namespace bezant::cli
