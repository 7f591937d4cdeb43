// SPDX-License-Identifier: Apache-2.0
// The commands that show or change the file of a wallet.
#include <fmt/format.h>

#include <memory>

#include "cli/client/secret_input.hpp"
#include "cli/common/flag_values.hpp"
#include "cli/wallet/light/light_driver.hpp"
#include "cli/wallet/light/light_file.hpp"
#include "cli/wallet/payment_flags.hpp"
#include "cli/wallet/wallet_access.hpp"
#include "cli/wallet/wallet_commands.hpp"
#include "cli/wallet/wallet_network.hpp"
#include "core/base/check.hpp"
#include "core/ledger/address.hpp"

namespace bezant::cli {

namespace {

std::string address_at(const keys::Keyring& keyring, const keys::KeyPath& path,
                       const WalletNetwork& network) {
    return address_of(public_key_hash(keyring.public_key(path)), network.address_prefix);
}

Result<void> show(const std::string& path) {
    const auto file = node::read_wallet_file(path);
    if (!file) return unexpected{file.error()};
    const auto line = [](std::string_view label, const std::string& text) {
        fmt::print("  {:<14}{}\n", label, text);
    };
    line("network", network_of(path, *file).name);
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
    const auto file = node::read_wallet_file(path);
    if (!file) return unexpected{file.error()};
    const WalletNetwork network = network_of(path, *file);
    const keys::Keyring keyring = file->keyring();
    const keys::BranchKeys& keys = file->keys.front();
    for (std::uint32_t i = 0; i < std::max(keys.issued, keys.used); ++i)
        fmt::print("{:>5}  {}\n", i, address_at(keyring, {keys::KeyBranch::receiving, i}, network));
    return {};
}

/// The address is printed only after the file notes it, so that it is never given out twice.
Result<void> issue_address(const std::string& path) {
    const auto file = node::read_wallet_file(path);
    if (!file) return unexpected{file.error()};
    keys::Keyring keyring = file->keyring();
    const auto database = database_of(path);
    if (!database) return unexpected{database.error()};
    const auto owner = node::issue_address(path, database->get(), keyring);
    if (!owner) return unexpected{owner.error()};
    fmt::print("{}\n", address_of(*owner, network_of(path, *file).address_prefix));
    return {};
}

struct AddressFlags {
    bool lists = false;
    bool is_link = false;
    std::string amount;
    std::string note;
};

Result<void> print_payment_link(LightDriver& driver, const AddressFlags& flags) {
    light::LightWallet& wallet = driver.wallet();
    const auto owner = wallet.address_for(flags.note);
    if (!owner) return unexpected{owner.error()};
    if (auto saved = driver.save(); !saved) return saved;
    if (wallet.is_shared(*owner, flags.note)) {
        print_warning(
            "the gap limit is reached, so an earlier unpaid request has this address, too; allow "
            "more with 'bezant wallet gap-limit'");
    }
    const light::Memory& memory = wallet.memory();
    light::Link link = wallet.invitation(memory.servers.empty() ? "" : memory.servers.front().url);
    link.address = address_of(*owner, memory.parameters.address_prefix);
    link.amount = amount_from_text(flags.amount);
    link.note = flags.note;
    fmt::print("{}\n", to_text(link));
    return {};
}

/// A light wallet asks no server for this, but waits for a command that does.
Result<void> hand_out(const std::string& path, const AddressFlags& flags) {
    if (flags.lists) return list_addresses(path);
    if (!has_light_file(path)) {
        if (!flags.is_link) return issue_address(path);
        return unexpected{usage_error(
            fmt::format("a link names a server, and {} has none", path),
            fmt::format("add one: bezant wallet servers --wallet {} --server URL", path))};
    }
    const auto driver = LightDriver::open({.wallet = path}, LightDriver::Use::look);
    if (!driver) return unexpected{driver.error()};
    const light::LightWallet& wallet = (*driver)->wallet();
    if (wallet.progress().scanned < wallet.progress().checked ||
        wallet.memory().chain.tip().work < wallet.memory().least_work) {
        print_warning(
            "the wallet has not read the whole chain, so this address may have been used; 'bezant "
            "wallet balance' reads the rest");
    }
    if (flags.is_link) return print_payment_link(**driver, flags);
    if (wallet.has_new_address()) return issue_address(path);
    return unexpected{input_error(std::string{to_text(keys::KeyringError::gap_limit)})};
}

struct ExportFlags {
    std::string out;
    std::uint32_t keys = 0;
    std::string password_file;
};

/// New keys go into the wallet's own file, too, so that it can sign for them.
Result<void> export_watch_only(const std::string& path, const ExportFlags& flags) {
    const auto file = node::read_wallet_file(path);
    if (!file) return unexpected{file.error()};
    auto keyring = flags.keys > 0 ? unlock_keyring(*file, flags.password_file) : file->keyring();
    if (!keyring) return unexpected{keyring.error()};
    if (flags.keys > 0) keyring->derive_keys(flags.keys);
    const auto changed = change_wallet(path, *keyring);
    if (!changed) return unexpected{changed.error()};
    auto written = write_new_file(flags.out, encoded(keys::watch_only(*changed)));
    if (written) fmt::print("{}: a watch-only wallet of {}; it cannot spend\n", flags.out, path);
    return written;
}

/// Deriving keys needs the password; a watch-only wallet keeps those that it has.
Result<void> raise_gap_limit(const std::string& path, std::uint32_t limit,
                             const std::string& password_file) {
    const auto file = node::read_wallet_file(path);
    if (!file) return unexpected{file.error()};
    if (limit < file->gap_limit) {
        return unexpected{usage_error(
            fmt::format("the gap limit of {} is {}, and cannot be lowered: coins could be missed",
                        path, file->gap_limit),
            "name a higher one")};
    }
    auto keyring = file->secret ? unlock_keyring(*file, password_file) : file->keyring();
    if (!keyring) return unexpected{keyring.error()};
    CHECK(keyring->merge({}, limit), "no keys differ from any");
    const auto changed = change_wallet(path, *keyring);
    if (!changed) return unexpected{changed.error()};
    fmt::print(
        "{}: the gap limit is {}; write it down with the words, because restoring needs it\n", path,
        changed->gap_limit);
    return {};
}

Result<void> change_password(const std::string& path, const std::string& old_file,
                             const std::string& new_file) {
    const auto file = node::read_wallet_file(path);
    if (!file) return unexpected{file.error()};
    const auto secret = secret_of(*file, old_file);
    if (!secret) return unexpected{secret.error()};
    const auto password = new_password_from(new_file);
    if (!password) return unexpected{password.error()};
    keys::Keyring keyring = file->keyring();
    const auto sealed = sealed_wallet(file->genesis, keyring, *secret, *password);
    if (!sealed) return unexpected{sealed.error()};
    const auto changed = node::change_wallet(path, nullptr, keyring, [&](keys::WalletFile& now) {
        now.secret = sealed->secret;
        return Result<void>{};
    });
    if (!changed) return unexpected{changed.error()};
    fmt::print("{}: the password is changed; copies of the file still open with the old one\n",
               path);
    return {};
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
    const auto flags = std::make_shared<AddressFlags>();
    app->add_flag("--list", flags->lists, "List the addresses given out so far instead");
    CLI::Option* const link =
        app->add_flag(
               "--link", flags->is_link,
               "Print a link that a phone or 'bezant wallet send' pays; needs a light wallet")
            ->excludes("--list");
    app->add_option("--amount", flags->amount, "Amount that the link asks for, in BZT")
        ->option_text("AMOUNT")
        ->check(allow_amount())
        ->needs(link);
    app->add_option("--note", flags->note, "What the link's payment is for")
        ->option_text("TEXT")
        ->needs(link);
    app->footer("Example: bezant wallet address my.bzw");
    return {app, [path, flags] { return exit_code_of(hand_out(*path, *flags)); }};
}

Command add_wallet_export(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand(
        "export", "Write a watch-only wallet: it sees coins and cannot spend");
    const auto path = add_file_argument(*app);
    const auto flags = std::make_shared<ExportFlags>();
    app->add_option("out", flags->out, "File to write; must not exist")->required();
    CLI::Option* const count =
        app->add_option("--keys", flags->keys,
                        "Export at least so many addresses, and as many keys for change; needs the "
                        "password (default: those in the file)")
            ->option_text("NUMBER")
            ->check(allow_whole_number(1, keys::requested_keys_max));
    add_password_file(*app, flags->password_file);
    app->get_option("--password-file")->needs(count);
    app->footer("Example: bezant wallet export my.bzw watch-only.bzw --keys 5000");
    return {app, [path, flags] { return exit_code_of(export_watch_only(*path, *flags)); }};
}

Command add_wallet_gap_limit(CLI::App& wallet) {
    CLI::App* app =
        wallet.add_subcommand("gap-limit", "Allow more addresses in a row to stay unpaid");
    const auto path = add_file_argument(*app);
    const auto limit = std::make_shared<std::uint32_t>();
    const auto password_file = std::make_shared<std::string>();
    app->add_option("limit", *limit, "The new gap limit")
        ->required()
        ->check(allow_whole_number(1, keys::gap_limit_max));
    add_password_file(*app, *password_file);
    app->footer(
        "A node that uses the wallet need not be stopped.\nExample: bezant wallet gap-limit my.bzw "
        "2000");
    return {app, [=] { return exit_code_of(raise_gap_limit(*path, *limit, *password_file)); }};
}

Command add_wallet_password(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand("password", "Change the password of a wallet");
    const auto path = add_file_argument(*app);
    const auto old_file = std::make_shared<std::string>();
    const auto new_file = std::make_shared<std::string>();
    add_password_file(*app, *old_file);
    app->add_option(
           "--new-password-file", *new_file,
           "Read the new password from the first line of this file instead of asking for it")
        ->option_text("FILE");
    app->footer(
        "A node that uses the wallet need not be stopped.\nExample: bezant wallet password my.bzw");
    return {app, [=] { return exit_code_of(change_password(*path, *old_file, *new_file)); }};
}

}  // namespace bezant::cli
