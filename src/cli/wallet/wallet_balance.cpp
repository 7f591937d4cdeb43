// SPDX-License-Identifier: Apache-2.0
// `bezant wallet balance` and `statement`.
#include <fmt/format.h>

#include <array>
#include <memory>
#include <vector>

#include "cli/wallet/backend/wallet_backend.hpp"
#include "cli/wallet/wallet_commands.hpp"
#include "core/text/json.hpp"
#include "study/report/amount_column.hpp"

namespace bezant::cli {

namespace {

void print_balance(const rpc::Balances& balance, const std::optional<Currency>& currency) {
    const rpc::OwnMoney& money = balance.mine;
    // `change` comes from the wallet's unconfirmed payments; only a part may be spendable yet.
    const std::uint64_t usable = std::min(money.change, balance.spendable_change).value;
    std::vector<std::pair<std::string_view, Amount>> rows{
        {"can be spent", Amount{money.trusted.value + usable}},
        {"change, not yet spendable", Amount{money.change.value - usable}},
        {"received, still pending", money.untrusted_pending}};
    // A club's money is not mined.
    if (!currency) rows.emplace_back("mined, not yet spendable", money.immature);
    report::AmountColumn column;
    for (const auto& [label, amount] : rows) column.make_room(amount);
    for (const auto& [label, amount] : rows)
        fmt::print("  {:<30}{} {}\n", label, column.text(amount), unit_of(currency));
    for (const std::string& warning : balance.warnings) say(warning + '\n');
}

Result<void> show_balance(const WalletLocation& location) {
    const auto wallet = open_backend(location, WalletUse::read);
    if (!wallet) return unexpected{wallet.error()};
    const auto answer = (*wallet)->balances();
    if (!answer) return unexpected{answer.error()};
    if (location.is_json) print_result(true, message_json(*answer), {});
    if (!location.is_json) print_balance(*answer, (*wallet)->currency());
    return (*wallet)->check_complete("so it may have more or less than this");
}

Result<void> print_statement(const WalletLocation& location) {
    const auto wallet = open_backend(location, WalletUse::read);
    if (!wallet) return unexpected{wallet.error()};
    const auto rows = (*wallet)->printed_statement();
    if (!rows) return unexpected{rows.error()};
    fmt::print("{}", location.is_json ? json_text(*rows) + '\n' : statement_csv(*rows));
    return {};
}

}  // namespace

Command add_wallet_balance(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand("balance", "Show the balance of a wallet");
    const auto location = std::make_shared<WalletLocation>();
    add_wallet_location(*app, *location);
    app->footer(
        "Example: bezant wallet balance --data one\n"
        "Example: bezant wallet balance --wallet mia.bzw --server http://ada:7434");
    return {app, [location] { return exit_code_of(show_balance(*location)); }};
}

Command add_wallet_statement(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand(
        "statement", "Print all payments for a spreadsheet, with a row for each payee");
    const auto location = std::make_shared<WalletLocation>();
    add_wallet_location(*app, *location);
    app->footer("Example: bezant wallet statement --wallet ada.bzw > statement.csv");
    return {app, [location] { return exit_code_of(print_statement(*location)); }};
}

}  // namespace bezant::cli
