// SPDX-License-Identifier: Apache-2.0
// `bezant wallet balance` and `statement`.
#include <fmt/format.h>

#include <array>
#include <memory>
#include <vector>

#include "cli/client/node_answer.hpp"
#include "cli/wallet/backend/wallet_backend.hpp"
#include "cli/wallet/wallet_commands.hpp"
#include "core/text/json.hpp"
#include "study/report/amount_column.hpp"

namespace bezant::cli {

namespace {

struct Balance {
    std::string_view member;
    std::string_view label;
};

constexpr std::array<Balance, 4> balances{{
    {"trusted", "can be spent"},
    {"change", "change, not yet spendable"},
    {"untrusted_pending", "received, still pending"},
    {"immature", "mined, not yet spendable"},
}};

/// Prints the result of getbalances.
Result<void> print_balance(const json::value& object, WalletBackend& wallet, bool is_json) {
    if (is_json) {
        print_result(true, object, {});
        return {};
    }
    report::AmountColumn column;
    std::vector<Amount> amounts;
    for (const Balance& balance : balances) {
        const auto amount = amount_in(member_of(object, "mine"), balance.member);
        if (!amount) return not_understood("getbalances");
        amounts.push_back(*amount);
    }
    const Amount usable =
        std::min(amounts[1], amount_in(object, "spendable_change").value_or(Amount{}));
    amounts[0].value += usable.value;
    amounts[1].value -= usable.value;
    for (const Amount amount : amounts) column.make_room(amount);
    const auto currency = wallet.currency();
    // Nobody mines a currency.
    for (std::size_t i = 0; i < balances.size() - (currency ? 1 : 0); ++i)
        fmt::print("  {:<30}{} {}\n", balances[i].label, column.text(amounts[i]),
                   unit_of(currency));
    for (const json::value& warning : items_of(member_of(object, "warnings")))
        if (const auto* text = warning.if_string())
            say(fmt::format("{}\n", std::string_view{*text}));
    return {};
}

Result<void> show_balance(const WalletLocation& location) {
    const auto wallet = open_backend(location, WalletUse::read);
    if (!wallet) return unexpected{wallet.error()};
    const auto answer = (*wallet)->balances();
    if (!answer) return unexpected{answer.error()};
    if (auto printed = print_balance(*answer, **wallet, location.is_json); !printed) return printed;
    return (*wallet)->check_complete("so it may have more or less than this");
}

Result<void> print_statement(const WalletLocation& location) {
    const auto wallet = open_backend(location, WalletUse::read);
    if (!wallet) return unexpected{wallet.error()};
    const auto rows = (*wallet)->statement();
    if (!rows) return unexpected{rows.error()};
    fmt::print("{}",
               location.is_json ? json_text(statement_json(*rows)) + '\n' : statement_csv(*rows));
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
