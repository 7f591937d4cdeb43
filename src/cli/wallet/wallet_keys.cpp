// SPDX-License-Identifier: Apache-2.0
// `bezant wallet show`, `address` and `export`, which need no password.
#include <fmt/format.h>

#include <memory>

#include "cli/wallet/wallet_access.hpp"
#include "cli/wallet/wallet_commands.hpp"
#include "cli/wallet/wallet_network.hpp"
#include "core/ledger/address.hpp"
#include "system/file_lock.hpp"

namespace bezant::cli {

namespace {

std::string address_at(const keys::Keyring& keyring, const keys::KeyPath& path,
                       const WalletNetwork& network) {
    return address_of(public_key_hash(keyring.public_key(path)), network.address_prefix);
}

Result<void> show(const std::string& path) {
    const auto file = read_wallet(path);
    if (!file) return unexpected{file.error()};
    const auto line = [](std::string_view label, const std::string& text) {
        fmt::print("  {:<14}{}\n", label, text);
    };
    line("network", network_of(*file).name);
    line("account",
         fmt::format("{} (coin type {})", file->account.account, file->account.coin_type));
    line("secret", file->secret ? "encrypted by a password" : "none: this is a watch-only wallet");
    for (const keys::KeyBranch branch : keys::key_branches) {
        const keys::BranchKeys& keys = file->keys[static_cast<std::size_t>(branch)];
        line(branch == keys::KeyBranch::receiving ? "receiving" : "change",
             fmt::format("{} keys, {} given out, {} used", keys.keys.size(), keys.issued,
                         keys.used));
    }
    line("gap limit", std::to_string(file->gap_limit));
    return {};
}

Result<void> list_addresses(const std::string& path) {
    const auto file = read_wallet(path);
    if (!file) return unexpected{file.error()};
    const WalletNetwork network = network_of(*file);
    const keys::Keyring keyring = file->keyring();
    const keys::BranchKeys& keys = file->keys.front();
    for (std::uint32_t i = 0; i < std::max(keys.issued, keys.used); ++i)
        fmt::print("{:>5}  {}\n", i, address_at(keyring, {keys::KeyBranch::receiving, i}, network));
    return {};
}

Result<void> issue_address(const std::string& path) {
    // A node that uses the wallet may give out an address at the same time.
    const auto lock = system::FileLock::to_change(path);
    if (!lock) return unexpected{environment_error(lock.error().what, lock.error().advice)};
    auto file = read_wallet(path);
    if (!file) return unexpected{file.error()};
    const auto issued = keys::issue_address(*file);
    if (!issued) {
        return unexpected{input_error(std::string{keys::to_text(issued.error())},
                                      "'bezant wallet address FILE --list' lists those given out")};
    }
    // The address is printed only after the file notes it, so that it is never given out twice.
    if (auto written = write_wallet(path, *file, system::Existing::replace); !written)
        return written;
    fmt::print("{}\n", address_of(*issued, network_of(*file).address_prefix));
    return {};
}

Result<void> export_watch_only(const std::string& path, const std::string& out) {
    const auto file = read_wallet(path);
    if (!file) return unexpected{file.error()};
    auto written = write_wallet(out, keys::watch_only(*file), system::Existing::keep);
    if (written) fmt::print("{}: a watch-only wallet of {}; it cannot spend\n", out, path);
    return written;
}

std::shared_ptr<std::string> add_file_argument(CLI::App& app) {
    auto path = std::make_shared<std::string>();
    app.add_option("file", *path, "Wallet file (.bzw)")->required();
    return path;
}

}  // namespace

Command add_wallet_show(CLI::App& wallet) {
    CLI::App* app =
        wallet.add_subcommand("show", "Show what a wallet file holds; needs no password");
    const auto path = add_file_argument(*app);
    app->footer("Example: bezant wallet show my.bzw");
    return {app, [path] { return exit_code_of(show(*path)); }};
}

Command add_wallet_address(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand("address", "Print a new address to receive a payment");
    const auto path = add_file_argument(*app);
    const auto list = std::make_shared<bool>(false);
    app->add_flag("--list", *list, "List the addresses given out so far instead");
    app->footer("Example: bezant wallet address my.bzw");
    return {app, [path, list] {
                return exit_code_of(*list ? list_addresses(*path) : issue_address(*path));
            }};
}

Command add_wallet_export(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand(
        "export", "Write a watch-only wallet: it sees coins and cannot spend");
    const auto path = add_file_argument(*app);
    const auto out = std::make_shared<std::string>();
    app->add_option("out", *out, "File to write; must not exist")->required();
    app->footer("Example: bezant wallet export my.bzw watch-only.bzw");
    return {app, [path, out] { return exit_code_of(export_watch_only(*path, *out)); }};
}

}  // namespace bezant::cli
