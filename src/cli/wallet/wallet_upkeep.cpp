// SPDX-License-Identifier: Apache-2.0
// `bezant wallet backup`, `recover` and `rescan`.
#include <fmt/format.h>

#include <memory>

#include "cli/common/fitted_text.hpp"
#include "cli/network/chosen_network.hpp"
#include "cli/wallet/backend/wallet_backend.hpp"
#include "cli/wallet/club/club_driver.hpp"
#include "cli/wallet/light/light_driver.hpp"
#include "cli/wallet/wallet_access.hpp"
#include "cli/wallet/wallet_commands.hpp"
#include "node/wallet/light_store.hpp"
#include "node/wallet/wallet_backup.hpp"

namespace bezant::cli {

namespace {

struct BackupFlags {
    std::string wallet;
    std::string backup;
    std::string data;
    bool is_json = false;
};

void print_content(const BackupFlags& flags, const std::string& title,
                   const node::BackupSummary& summary) {
    print_result(flags.is_json,
                 {{"transactions", summary.transactions},
                  {"labels", summary.labels},
                  {"idempotency_keys", summary.idempotency_keys},
                  {"requests", summary.requests}},
                 fmt::format("{}  transactions      {}\n  labels            {}\n  idempotency keys "
                             " {}\n  requests          {}\n",
                             title, summary.transactions, summary.labels, summary.idempotency_keys,
                             summary.requests));
}

/// Reads the light file (a light wallet's servers and what they have proved) beside `path`, which
/// is `wallet` or its backup. Returns nothing if there is none.
Result<std::optional<light::StoredState>> light_part_of(const std::string& path,
                                                        const std::string& wallet) {
    if (!node::has_light_file(path)) return std::nullopt;
    const auto file = node::read_wallet_file(wallet);
    if (!file) return unexpected{file.error()};
    auto stored = node::read_light_file(path, *file);
    if (!stored) return unexpected{stored.error()};
    return *std::move(stored);
}

Result<void> back_up(const BackupFlags& flags) {
    auto stored = light_part_of(flags.wallet, flags.wallet);
    if (!stored) return unexpected{stored.error()};
    if (node::has_light_file(flags.backup)) {
        return unexpected{input_error(node::light_file_of(flags.backup).string() + " exists",
                                      "choose a new name")};
    }
    const auto summary = node::write_backup({flags.wallet, flags.backup, flags.data});
    if (!summary) return unexpected{summary.error()};
    print_content(flags,
                  fmt::format("{}: a backup of {}; 'bezant wallet recover' reads it\n",
                              flags.backup, flags.wallet),
                  *summary);
    if (*stored) {
        const std::filesystem::path second = node::light_file_of(flags.backup);
        (*stored)->is_cache = true;  // omits labels, orders and requests, which the backup has
        if (auto written = write_new_file(second, encoded(**stored)); !written) return written;
        if (!flags.is_json)
            say(fmt::format("{}: its servers; keep it beside {}\n", second.string(), flags.backup));
        return {};
    }
    if (!summary->had_database)
        print_warning(
            "the backup has only the keys, because the wallet has no database; if a node keeps "
            "that in its own folder, name the folder with --data");
    return {};
}

/// Copies the backup's light file to the wallet, unless that has one. Keeping the existing file
/// loses no labels or orders, because those of the backup are in the database by now.
Result<void> recover_light_file(const BackupFlags& flags) {
    if (!node::has_light_file(flags.backup)) return {};
    const auto lock = lock_light_file(flags.wallet);
    if (!lock) return unexpected{lock.error()};
    if (node::has_light_file(flags.wallet)) return {};
    const auto saved = light_part_of(flags.backup, flags.wallet);
    if (!saved) return unexpected{saved.error()};
    return node::write_light_file(flags.wallet, **saved);
}

Result<void> recover(const BackupFlags& flags) {
    const auto summary = node::recover_from_backup({flags.wallet, flags.backup, flags.data});
    if (!summary) return unexpected{summary.error()};
    if (summary->damaged)
        print_warning("the wallet's database could not be read, and is now " +
                      summary->damaged->string());
    if (auto copied = recover_light_file(flags); !copied) return copied;
    print_content(flags,
                  fmt::format("{}: recovered from {}; {} the rest\n", flags.wallet, flags.backup,
                              node::has_light_file(flags.wallet) ? "its servers tell"
                                                                 : "its node reads the chain for"),
                  *summary);
    if (!summary->had_database) {
        print_warning(
            "requests, idempotency keys and labels from after the backup are gone, and addresses "
            "that were handed out since, but "
            "not paid, may be handed out again; to skip one, ask for a new one when the wallet is "
            "up to date");
    }
    return {};
}

Result<void> rescan(const WalletLocation& location) {
    const auto wallet = open_backend(location, WalletUse::rescan);
    if (!wallet) return unexpected{wallet.error()};
    // A club's books cache payments from the chain, so those must be fetched again too.
    if ((*wallet)->currency())
        if (const auto club = (*wallet)->identity())
            ClubDriver{**wallet, location, ClubDriver::Use::glance, *club}.forget_chain();
    const auto height = (*wallet)->rescan();
    if (!height) return unexpected{height.error()};
    print_result(location.is_json, json::object{{"height", *height}},
                 fmt::format("the wallet has read the chain again, up to height {}\n", *height));
    return {};
}

void add_backup_flags(CLI::App& app, BackupFlags& flags) {
    add_json_flag(app, flags.is_json);
    app.add_option("--data", flags.data,
                   "Data directory of the node, if it keeps the wallet's database there (default: "
                   "$BEZANT_DATA)")
        ->option_text("FOLDER")
        ->envname(data_variable);
}

}  // namespace

Command add_wallet_backup(CLI::App& wallet) {
    CLI::App* app =
        wallet.add_subcommand("backup", "Write a wallet's keys, history and labels into one file");
    const auto flags = std::make_shared<BackupFlags>();
    add_wallet_file(*app, flags->wallet)->required();
    app->add_option("out", flags->backup, "File to write; must not exist")->required();
    add_backup_flags(*app, *flags);
    app->footer(
        "A node that uses the wallet need not be stopped. A light wallet gets a second file, "
        "OUT.light.\nExample: bezant wallet backup my.bzw "
        "monday.backup");
    return {app, [flags] { return exit_code_of(back_up(*flags)); }};
}

Command add_wallet_recover(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand("recover", "Recover a wallet from a backup file");
    const auto flags = std::make_shared<BackupFlags>();
    add_wallet_file(*app, flags->wallet, "Wallet file (.bzw); it is written if it is missing")
        ->required();
    app->add_option("backup", flags->backup, "File that 'bezant wallet backup' wrote")->required();
    add_backup_flags(*app, *flags);
    app->footer(
        "Stop the wallet's node first. What the wallet has learned since the backup "
        "stays.\nExample: bezant wallet recover my.bzw monday.backup");
    return {app, [flags] { return exit_code_of(recover(*flags)); }};
}

Command add_wallet_rescan(CLI::App& wallet) {
    CLI::App* app =
        wallet.add_subcommand("rescan", "Rescan the whole chain for a wallet's payments");
    const auto location = std::make_shared<WalletLocation>();
    add_wallet_location(*app, *location);
    app->footer("Example: bezant wallet rescan --data one");
    return {app, [location] { return exit_code_of(rescan(*location)); }};
}

}  // namespace bezant::cli
