// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <array>
#include <memory>
#include <vector>

#include "cli/client/node_answer.hpp"
#include "cli/wallet/wallet_commands.hpp"
#include "cli/wallet/wallet_location.hpp"
#include "core/text/json.hpp"
#include "node/rpc/json/wallet_json.hpp"
#include "study/report/amount_column.hpp"
#include "system/wall_clock.hpp"

namespace bezant::cli {

namespace {

struct Balance {
    std::string_view member;
    std::string_view label;
};

constexpr std::array<Balance, 4> balances{{
    {"trusted", "can be spent"},
    {"change", "change, not yet spendable"},
    {"untrusted_pending", "received, not confirmed yet"},
    {"immature", "mined, not yet spendable"},
}};

/// Prints the result of getbalances.
Result<void> print_balance(const json::value& object, bool is_json) {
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
    for (std::size_t i = 0; i < balances.size(); ++i)
        fmt::print("  {:<30}{} BZT\n", balances[i].label, column.text(amounts[i]));
    for (const json::value& warning : items_of(member_of(object, "warnings")))
        if (const auto* text = warning.if_string()) fmt::print("{}\n", std::string_view{*text});
    return {};
}

Result<void> show_light_balance(const WalletLocation& location) {
    const auto driver = LightDriver::open_fresh(location.light(), LightDriver::Use::look);
    if (!driver) return unexpected{driver.error()};
    const light::LightWallet& wallet = (*driver)->wallet();
    json::object object = rpc::balances_in_json(wallet.books());
    json::array warnings;
    for (const light::Problem& each : wallet.source().problems(system::time_of_day()))
        warnings.emplace_back(each.text);
    if (location.is_json) object["warnings"] = std::move(warnings);
    if (auto printed = print_balance(object, location.is_json); !printed) return printed;
    (*driver)->warn();
    return (*driver)->check_up_to_date("so it may have more or less than this");
}

Result<void> show_balance(const WalletLocation& location) {
    auto node = location.find_node(LightDriver::Use::look);
    if (!node) return unexpected{node.error()};
    if (!*node) return show_light_balance(location);
    const auto answer = call(**node, "getbalances");
    if (!answer) return unexpected{answer.error()};
    return print_balance(json_or_null(*answer), location.is_json);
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

}  // namespace bezant::cli
