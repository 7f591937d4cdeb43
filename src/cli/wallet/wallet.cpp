// SPDX-License-Identifier: Apache-2.0
// `bezant wallet`: commands for wallet files, for the wallet of a running node, and for light
// wallets.
#include <array>

#include "cli/wallet/wallet_commands.hpp"
#include "system/os/machine.hpp"

namespace bezant::cli {

Command add_wallet(CLI::App& program) {
    CLI::App* app = program.add_subcommand("wallet", "Create wallets, pay, receive and sign");
    app->require_subcommand(1);
    app->footer(
        "Name the wallet with --wallet FILE, or put its .bzw file first. Without a file, a command "
        "that needs the chain uses the wallet of 'bezant club' or of the running node. A light "
        "wallet needs --server once.\n"
        "Example: bezant wallet create my.bzw --network local");
    const std::array commands{
        add_wallet_create(*app),    add_wallet_restore(*app),      add_wallet_show(*app),
        add_wallet_address(*app),   add_wallet_request(*app),      add_wallet_requests(*app),
        add_wallet_withdraw(*app),  add_wallet_balance(*app),      add_wallet_send(*app),
        add_wallet_bump(*app),      add_wallet_merge(*app),        add_wallet_prepare(*app),
        add_wallet_submit(*app),    add_wallet_abandon(*app),      add_wallet_servers(*app),
        add_wallet_history(*app),   add_wallet_statement(*app),    add_wallet_vouchers(*app),
        add_wallet_take_back(*app), add_wallet_redeem(*app),       add_wallet_members(*app),
        add_wallet_name(*app),      add_wallet_refund(*app),       add_wallet_comment(*app),
        add_wallet_rescan(*app),    add_wallet_backup(*app),       add_wallet_recover(*app),
        add_wallet_export(*app),    add_wallet_gap_limit(*app),    add_wallet_password(*app),
        add_wallet_sign(*app),      add_wallet_sign_message(*app), add_wallet_verify_message(*app),
        add_wallet_bar(*app),       add_wallet_register(*app),     add_wallet_top_up(*app),
        add_wallet_cash_out(*app),  add_wallet_cash_box(*app),     add_wallet_report(*app),
        add_wallet_take_over(*app), add_wallet_hand_over(*app),    add_wallet_journal(*app),
        add_wallet_zone(*app),      add_wallet_book(*app)};
    return {app, [commands] {
                // A core dump could contain a password or private keys.
                if (const auto forbidden = system::forbid_core_files(); !forbidden)
                    return print_failure(forbidden.error());
                for (const Command& command : commands)
                    if (command.app->parsed()) return command.run();
                return ExitCode::usage;
            }};
}

}  // namespace bezant::cli
