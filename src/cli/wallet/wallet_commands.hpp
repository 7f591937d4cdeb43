// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "cli/common/command.hpp"

namespace bezant::cli {

// Each function adds a subcommand to `bezant wallet`.

// These create a wallet file.
[[nodiscard]] Command add_wallet_create(CLI::App& wallet);
[[nodiscard]] Command add_wallet_restore(CLI::App& wallet);

// These show or change a wallet file.
[[nodiscard]] Command add_wallet_show(CLI::App& wallet);
[[nodiscard]] Command add_wallet_address(CLI::App& wallet);
[[nodiscard]] Command add_wallet_export(CLI::App& wallet);
[[nodiscard]] Command add_wallet_gap_limit(CLI::App& wallet);
[[nodiscard]] Command add_wallet_password(CLI::App& wallet);
[[nodiscard]] Command add_wallet_backup(CLI::App& wallet);
[[nodiscard]] Command add_wallet_recover(CLI::App& wallet);

// These sign, and check signatures.
[[nodiscard]] Command add_wallet_sign(CLI::App& wallet);
[[nodiscard]] Command add_wallet_sign_message(CLI::App& wallet);
[[nodiscard]] Command add_wallet_verify_message(CLI::App& wallet);

// These use the wallet of a running node, or a light wallet.
[[nodiscard]] Command add_wallet_balance(CLI::App& wallet);
[[nodiscard]] Command add_wallet_send(CLI::App& wallet);
[[nodiscard]] Command add_wallet_bump(CLI::App& wallet);
[[nodiscard]] Command add_wallet_merge(CLI::App& wallet);
[[nodiscard]] Command add_wallet_prepare(CLI::App& wallet);
[[nodiscard]] Command add_wallet_history(CLI::App& wallet);
[[nodiscard]] Command add_wallet_rescan(CLI::App& wallet);
[[nodiscard]] Command add_wallet_submit(CLI::App& wallet);
[[nodiscard]] Command add_wallet_abandon(CLI::App& wallet);
[[nodiscard]] Command add_wallet_comment(CLI::App& wallet);
[[nodiscard]] Command add_wallet_request(CLI::App& wallet);
[[nodiscard]] Command add_wallet_requests(CLI::App& wallet);
[[nodiscard]] Command add_wallet_statement(CLI::App& wallet);
[[nodiscard]] Command add_wallet_vouchers(CLI::App& wallet);
[[nodiscard]] Command add_wallet_take_back(CLI::App& wallet);
[[nodiscard]] Command add_wallet_redeem(CLI::App& wallet);
[[nodiscard]] Command add_wallet_members(CLI::App& wallet);
[[nodiscard]] Command add_wallet_name(CLI::App& wallet);
[[nodiscard]] Command add_wallet_refund(CLI::App& wallet);
[[nodiscard]] Command add_wallet_withdraw(CLI::App& wallet);

// These keep the books of a club with its own money.
[[nodiscard]] Command add_wallet_bar(CLI::App& wallet);
[[nodiscard]] Command add_wallet_register(CLI::App& wallet);
[[nodiscard]] Command add_wallet_top_up(CLI::App& wallet);
[[nodiscard]] Command add_wallet_cash_out(CLI::App& wallet);
[[nodiscard]] Command add_wallet_cash_box(CLI::App& wallet);
[[nodiscard]] Command add_wallet_book(CLI::App& wallet);
[[nodiscard]] Command add_wallet_report(CLI::App& wallet);
[[nodiscard]] Command add_wallet_journal(CLI::App& wallet);
[[nodiscard]] Command add_wallet_zone(CLI::App& wallet);
[[nodiscard]] Command add_wallet_take_over(CLI::App& wallet);
[[nodiscard]] Command add_wallet_hand_over(CLI::App& wallet);

// This one is for light wallets only.
[[nodiscard]] Command add_wallet_servers(CLI::App& wallet);

}  // namespace bezant::cli
