// SPDX-License-Identifier: Apache-2.0
// `bezant wallet backup`, `recover` and `rescan`.
#include <fmt/format.h>

#include <memory>

#include "cli/client/node_answer.hpp"
#include "cli/client/node_call.hpp"
#include "cli/node/node_options.hpp"
#include "cli/wallet/wallet_commands.hpp"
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

Result<void> back_up(const BackupFlags& flags) {
    const auto summary = node::write_backup({flags.wallet, flags.backup, flags.data});
    if (!summary) return unexpected{summary.error()};
    fmt::print("{}: a backup of {}; put it back with 'bezant wallet recover'\n", flags.backup,
               flags.wallet);
    print_content(*summary);
    if (!summary->had_database)
        print_warning(
            "the backup has only the keys, because the wallet has no database; if a node keeps "
            "that in its own folder, name the folder with --data");
    return {};
}

Result<void> recover(const BackupFlags& flags) {
    const auto summary = node::recover_from_backup({flags.wallet, flags.backup, flags.data});
    if (!summary) return unexpected{summary.error()};
    if (summary->damaged)
        print_warning("the wallet's database could not be read, and is now " +
                      summary->damaged->string());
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

Result<void> rescan(const NodeLocation& location) {
    auto node = connect_to_node(location);
    if (!node) return unexpected{node.error()};
    const auto answer = call(*node, "rescanblockchain");
    if (!answer) return unexpected{answer.error()};
    fmt::print("the wallet has read the chain again, up to height {}\n",
               count_in(json_or_null(*answer), "stop_height"));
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
        "A node that uses the wallet need not be stopped.\nExample: bezant wallet backup my.bzw "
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
    CLI::App* app =
        wallet.add_subcommand("rescan", "Let a node's wallet read the whole chain again");
    const auto location = std::make_shared<NodeLocation>();
    add_node_location(*app, *location);
    app->footer("Example: bezant wallet rescan --data one");
    return {app, [location] { return exit_code_of(rescan(*location)); }};
}

}  // namespace bezant::cli
