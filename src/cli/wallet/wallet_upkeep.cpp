// SPDX-License-Identifier: Apache-2.0
// `bezant wallet backup`, `recover` and `rescan`.
#include <fmt/format.h>

#include <memory>

#include "cli/client/node_answer.hpp"
#include "cli/node/node_options.hpp"
#include "cli/wallet/light/light_file.hpp"
#include "cli/wallet/wallet_access.hpp"
#include "cli/wallet/wallet_commands.hpp"
#include "cli/wallet/wallet_location.hpp"
#include "node/wallet/wallet_backup.hpp"

namespace bezant::cli {

namespace {

struct BackupFlags {
    std::string wallet;
    std::string backup;
    std::string data;
};

void print_content(const node::BackupSummary& summary) {
    fmt::print("  transactions      {}\n  labels            {}\n  idempotency keys  {}\n",
               summary.transactions, summary.labels, summary.idempotency_keys);
}

/// Reads the light file of a wallet, or that of its backup; nothing if there is none.
Result<std::optional<light::Memory>> light_part_of(const std::string& path,
                                                   const std::string& wallet) {
    if (!has_light_file(path)) return std::nullopt;
    const auto file = node::read_wallet_file(wallet);
    if (!file) return unexpected{file.error()};
    auto memory = read_light_file(path, *file);
    if (!memory) return unexpected{memory.error()};
    return *std::move(memory);
}

void print_content(const light::Memory& memory) {
    print_content(
        node::BackupSummary{.transactions = memory.payments.size(),
                            .labels = memory.payment_notes.size() + memory.address_notes.size(),
                            .idempotency_keys = memory.orders.size()});
}

Result<void> back_up(const BackupFlags& flags) {
    const auto memory = light_part_of(flags.wallet, flags.wallet);
    if (!memory) return unexpected{memory.error()};
    if (has_light_file(flags.backup)) {
        return unexpected{
            input_error(light_file_of(flags.backup).string() + " exists", "choose a new name")};
    }
    const auto summary = node::write_backup({flags.wallet, flags.backup, flags.data});
    if (!summary) return unexpected{summary.error()};
    fmt::print("{}: a backup of {}; put it back with 'bezant wallet recover'\n", flags.backup,
               flags.wallet);
    if (summary->had_database || !*memory) print_content(*summary);
    if (*memory) {
        const std::filesystem::path second = light_file_of(flags.backup);
        if (auto written = write_new_file(second, encoded(**memory)); !written) return written;
        fmt::print("{}: its servers, notes and idempotency keys; keep it beside {}\n",
                   second.string(), flags.backup);
        print_content(**memory);
        return {};
    }
    if (!summary->had_database)
        print_warning(
            "the backup has only the keys, because the wallet has no database; if a node keeps "
            "that in its own folder, name the folder with --data");
    return {};
}

/// A light file that exists may be newer than that of the backup, so it stays.
Result<void> recover_light_file(const BackupFlags& flags) {
    const auto lock = lock_light_file(flags.wallet);
    if (!lock) return unexpected{lock.error()};
    const auto saved = light_part_of(flags.backup, flags.wallet);
    if (!saved) return unexpected{saved.error()};
    const std::string own = light_file_of(flags.wallet);
    if (has_light_file(flags.wallet)) {
        print_warning(fmt::format(
            "{} stays as it is; to get the notes and idempotency keys of the backup instead, move "
            "it away and recover again",
            own));
        return {};
    }
    if (auto written = write_light_file(flags.wallet, **saved); !written) return written;
    fmt::print("{}: it has all of {} again; its servers tell the rest\n", flags.wallet,
               flags.backup);
    print_content(**saved);
    print_warning(
        "notes and idempotency keys from after the backup are gone: look at the history before you "
        "repeat a payment");
    return {};
}

Result<void> recover(const BackupFlags& flags) {
    const auto summary = node::recover_from_backup({flags.wallet, flags.backup, flags.data});
    if (!summary) return unexpected{summary.error()};
    if (summary->damaged)
        print_warning("the wallet's database could not be read, and is now " +
                      summary->damaged->string());
    if (has_light_file(flags.backup)) return recover_light_file(flags);
    fmt::print("{}: it has all of {} again; its node reads the chain for the rest\n", flags.wallet,
               flags.backup);
    print_content(*summary);
    if (!summary->had_database) {
        print_warning(
            "labels from after the backup are gone, and addresses that were handed out since, but "
            "not paid, may be handed out again; to skip one, call getnewaddress when the node is "
            "up to date");
    }
    return {};
}

Result<std::int64_t> rescan_by_node(const NodeLocation& location) {
    auto node = connect_to_node(location);
    if (!node) return unexpected{node.error()};
    const auto answer = call(*node, "rescanblockchain");
    if (!answer) return unexpected{answer.error()};
    return count_in(json_or_null(*answer), "stop_height");
}

Result<std::int64_t> rescan_light(const LightFlags& flags) {
    const auto opened = LightDriver::open(flags, LightDriver::Use::look);
    if (!opened) return unexpected{opened.error()};
    LightDriver& driver = **opened;
    driver.wallet().rescan();
    if (auto refreshed = driver.refresh(); !refreshed) return unexpected{refreshed.error()};
    driver.warn();
    if (auto level = driver.check_level("and its next command reads the rest"); !level)
        return unexpected{level.error()};
    return driver.wallet().progress().scanned.value;
}

Result<void> rescan(const WalletLocation& location) {
    const auto height =
        location.is_light() ? rescan_light(location.light()) : rescan_by_node(location.node);
    if (!height) return unexpected{height.error()};
    fmt::print("the wallet has read the chain again, up to height {}\n", *height);
    return {};
}

void add_node_folder(CLI::App& app, BackupFlags& flags) {
    app.add_option(
           "--data", flags.data,
           "Folder of the node, if it keeps the wallet's database there (default: $BEZANT_DATA)")
        ->option_text("FOLDER")
        ->envname(data_variable);
}

}  // namespace

Command add_wallet_backup(CLI::App& wallet) {
    CLI::App* app =
        wallet.add_subcommand("backup", "Write a wallet's keys, history and labels into one file");
    const auto flags = std::make_shared<BackupFlags>();
    app->add_option("file", flags->wallet, "Wallet file (.bzw)")->required();
    app->add_option("out", flags->backup, "File to write; must not exist")->required();
    add_node_folder(*app, *flags);
    app->footer(
        "A node that uses the wallet need not be stopped. A light wallet gets a second file, "
        "OUT.light.\nExample: bezant wallet backup my.bzw "
        "monday.backup");
    return {app, [flags] { return exit_code_of(back_up(*flags)); }};
}

Command add_wallet_recover(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand("recover", "Put a backup back");
    const auto flags = std::make_shared<BackupFlags>();
    app->add_option("file", flags->wallet, "Wallet file (.bzw); it is written if it is missing")
        ->required();
    app->add_option("backup", flags->backup, "File that 'bezant wallet backup' wrote")->required();
    add_node_folder(*app, *flags);
    app->footer(
        "Stop the wallet's node first. What the wallet has learned since the backup "
        "stays.\nExample: bezant wallet recover my.bzw monday.backup");
    return {app, [flags] { return exit_code_of(recover(*flags)); }};
}

Command add_wallet_rescan(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand("rescan", "Let a wallet read the whole chain again");
    const auto location = std::make_shared<WalletLocation>();
    add_wallet_location(*app, *location);
    app->footer("Example: bezant wallet rescan --data one");
    return {app, [location] { return exit_code_of(rescan(*location)); }};
}

}  // namespace bezant::cli
