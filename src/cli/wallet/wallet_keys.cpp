// SPDX-License-Identifier: Apache-2.0
// `bezant wallet show`, `export`, `gap-limit` and `password`. They work on a wallet's file of keys,
// and need no node or server.
#include <fmt/format.h>

#include <memory>

#include "cli/client/secret_input.hpp"
#include "cli/common/flag_values.hpp"
#include "cli/wallet/wallet_access.hpp"
#include "cli/wallet/wallet_commands.hpp"
#include "cli/wallet/wallet_network.hpp"
#include "core/base/check.hpp"

namespace bezant::cli {

namespace {

Result<void> show(const std::string& path, bool is_json) {
    const auto file = node::read_wallet_file(path);
    if (!file) return unexpected{file.error()};
    json::object object{{"network", network_of(path, *file).name},
                        {"account", file->account.account},
                        {"coin_type", file->account.coin_type},
                        {"watch_only", !file->secret},
                        {"gap_limit", file->gap_limit}};
    std::string lines;
    const auto line = [&](std::string_view label, const std::string& text) {
        lines += fmt::format("  {:<14}{}\n", label, text);
    };
    line("network", network_of(path, *file).name);
    line("account",
         fmt::format("{} (coin type {})", file->account.account, file->account.coin_type));
    line("secret", file->secret ? "encrypted by a password" : "none: this is a watch-only wallet");
    for (const keys::KeyBranch branch : keys::key_branches) {
        const keys::BranchKeys& keys = file->keys[static_cast<std::size_t>(branch)];
        const char* const name = branch == keys::KeyBranch::receiving ? "receiving" : "change";
        object[name] = {{"keys", keys.keys.size()}, {"issued", keys.issued}, {"used", keys.used}};
        line(name, fmt::format("{} keys, {} given out, {} used", keys.keys.size(), keys.issued,
                               keys.used));
    }
    line("gap limit", std::to_string(file->gap_limit));
    print_result(is_json, object, lines);
    return {};
}

struct ExportFlags {
    std::string out;
    std::uint32_t keys = 0;
    std::string password_file;
    bool is_json = false;
};

/// Writes a copy without the secret. Keys that --keys derives go into the original file, too, so
/// that it can sign for them.
Result<void> export_watch_only(const std::string& path, const ExportFlags& flags) {
    const auto file = node::read_wallet_file(path);
    if (!file) return unexpected{file.error()};
    auto keyring = flags.keys > 0 ? unlock_keyring(*file, flags.password_file) : file->keyring();
    if (!keyring) return unexpected{keyring.error()};
    if (flags.keys > 0) keyring->derive_keys(flags.keys);
    const auto changed = change_wallet(path, *keyring);
    if (!changed) return unexpected{changed.error()};
    auto written = write_new_file(flags.out, encoded(keys::watch_only(*changed)));
    if (written)
        print_result(
            flags.is_json, json::object{{"wallet", flags.out}},
            fmt::format("{}: a watch-only wallet of {}; it cannot spend\n", flags.out, path));
    return written;
}

/// The gap limit is the number of unpaid addresses in a row after which a restored wallet stops
/// searching. Raising it derives keys, which needs the password; a watch-only wallet gets none.
Result<void> raise_gap_limit(const std::string& path, std::uint32_t limit,
                             const std::string& password_file, bool is_json) {
    const auto file = node::read_wallet_file(path);
    if (!file) return unexpected{file.error()};
    // An old script may "raise" the limit from the earlier default, 20, to less than the present
    // default. That succeeds, and the limit stays.
    if (limit < file->gap_limit &&
        (file->gap_limit != keys::gap_limit_default || limit < keys::gap_limit_of_bip44)) {
        return unexpected{usage_error(
            fmt::format("the gap limit of {} is {}, and cannot be lowered: coins could be missed",
                        path, file->gap_limit),
            "name a higher one")};
    }
    auto keyring = file->secret ? unlock_keyring(*file, password_file) : file->keyring();
    if (!keyring) return unexpected{keyring.error()};
    CHECK(keyring->merge({}, limit), "no keys differ from any");  // it only raises the limit
    const auto changed = change_wallet(path, *keyring);
    if (!changed) return unexpected{changed.error()};
    print_result(is_json, json::object{{"gap_limit", changed->gap_limit}},
                 fmt::format("{}: the gap limit is {}; write it down with the seed phrase\n", path,
                             changed->gap_limit));
    return {};
}

Result<void> change_password(const std::string& path, const std::string& old_file,
                             const std::string& new_file, bool is_json) {
    const auto file = node::read_wallet_file(path);
    if (!file) return unexpected{file.error()};
    const auto secret = secret_of(*file, old_file);
    if (!secret) return unexpected{secret.error()};
    const auto password = new_password_from(new_file);
    if (!password) return unexpected{password.error()};
    keys::Keyring keyring = file->keyring();
    const auto sealed = sealed_wallet(file->genesis, keyring, *secret, *password);
    if (!sealed) return unexpected{sealed.error()};
    // Only the secret is replaced, because a node may have changed the file's keys meanwhile.
    const auto changed = node::change_wallet(path, nullptr, keyring, [&](keys::WalletFile& now) {
        now.secret = sealed->secret;
        return Result<void>{};
    });
    if (!changed) return unexpected{changed.error()};
    print_result(
        is_json, json::object{{"wallet", path}},
        path + ": the password is changed; copies of the file still open with the old one\n");
    return {};
}

std::shared_ptr<std::string> add_file_argument(CLI::App& app) {
    auto path = std::make_shared<std::string>();
    add_wallet_file(app, *path)->required();
    return path;
}

}  // namespace

Command add_wallet_show(CLI::App& wallet) {
    CLI::App* app =
        wallet.add_subcommand("show", "Show what a wallet file holds; needs no password");
    const auto path = add_file_argument(*app);
    const auto is_json = std::make_shared<bool>();
    add_json_flag(*app, *is_json);
    app->footer("Example: bezant wallet show my.bzw");
    return {app, [=] { return exit_code_of(show(*path, *is_json)); }};
}

Command add_wallet_export(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand(
        "export", "Write a watch-only wallet: it sees coins and cannot spend");
    const auto path = add_file_argument(*app);
    const auto flags = std::make_shared<ExportFlags>();
    app->add_option("out", flags->out, "File to write; must not exist")->required();
    CLI::Option* const count =
        app->add_option(
               "--keys", flags->keys,
               "Export at least this many addresses, and as many keys for change; needs the "
               "password (default: those in the file)")
            ->option_text("NUMBER")
            ->check(allow_whole_number(1, keys::requested_keys_max));
    add_password_file(*app, flags->password_file);
    app->get_option("--password-file")->needs(count);
    add_json_flag(*app, flags->is_json);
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
    const auto is_json = std::make_shared<bool>();
    add_json_flag(*app, *is_json);
    app->footer(
        "A node that uses the wallet need not be stopped.\nExample: bezant wallet gap-limit my.bzw "
        "2000");
    return {app,
            [=] { return exit_code_of(raise_gap_limit(*path, *limit, *password_file, *is_json)); }};
}

Command add_wallet_password(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand("password", "Change the password of a wallet");
    const auto path = add_file_argument(*app);
    const auto old_file = std::make_shared<std::string>();
    const auto new_file = std::make_shared<std::string>();
    const auto is_json = std::make_shared<bool>();
    add_json_flag(*app, *is_json);
    add_password_file(*app, *old_file);
    app->add_option(
           "--new-password-file", *new_file,
           "Read the new password from the first line of this file instead of asking for it")
        ->option_text("FILE");
    app->footer(
        "A node that uses the wallet need not be stopped.\nExample: bezant wallet password my.bzw");
    return {app,
            [=] { return exit_code_of(change_password(*path, *old_file, *new_file, *is_json)); }};
}

}  // namespace bezant::cli
