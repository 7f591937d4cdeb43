// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <array>
#include <memory>
#include <vector>

#include "cli/client/node_answer.hpp"
#include "cli/client/node_call.hpp"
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
    {"untrusted_pending", "received, not confirmed yet"},
    {"immature", "mined, not yet spendable"},
}};

Result<void> show_balance(const NodeLocation& location) {
    auto node = connect_to_node(location);
    if (!node) return unexpected{node.error()};
    const auto answer = call(*node, "getbalances");
    if (!answer) return unexpected{answer.error()};
    const json::value object = json_or_null(*answer);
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

}  // namespace

Command add_wallet_balance(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand("balance", "Show the balance of a node's wallet");
    const auto location = std::make_shared<NodeLocation>();
    add_node_location(*app, *location);
    app->footer("Example: bezant wallet balance --data one");
    return {app, [location] { return exit_code_of(show_balance(*location)); }};
}

}  // namespace bezant::cli
