// SPDX-License-Identifier: Apache-2.0
#include "cli/wallet/club/treasury.hpp"
#include "cli/wallet/wallet_access.hpp"
#include "cli/wallet/wallet_commands.hpp"
#include "core/light/statement.hpp"

namespace bezant::cli {

namespace {

Result<void> print_statement(const WalletLocation& location) {
    auto wallet = Treasury::open(location, LightDriver::Use::look);
    if (!wallet) return unexpected{wallet.error()};
    const auto rows = wallet->statement();
    if (!rows) return unexpected{rows.error()};
    print_result(location.is_json, *rows, light::statement_csv(*rows));
    return {};
}

}  // namespace

Command add_wallet_statement(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand(
        "statement", "Print all payments for a spreadsheet, with a row for each payee");
    const auto location = std::make_shared<WalletLocation>();
    add_wallet_location(*app, *location);
    app->footer("Example: bezant wallet statement --wallet ada.bzw > statement.csv");
    return {app, [location] { return exit_code_of(print_statement(*location)); }};
}

}  // namespace bezant::cli
