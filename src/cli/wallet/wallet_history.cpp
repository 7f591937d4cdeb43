// SPDX-License-Identifier: Apache-2.0
#include <fmt/chrono.h>
#include <fmt/format.h>

#include <array>
#include <memory>
#include <string>

#include "cli/client/node_answer.hpp"
#include "cli/client/node_call.hpp"
#include "cli/common/flag_values.hpp"
#include "cli/wallet/wallet_commands.hpp"
#include "core/text/json.hpp"

namespace bezant::cli {

namespace {

std::string time_text(const json::value& item) {
    const auto time = static_cast<std::time_t>(count_in(item, "time"));
    return fmt::format("{:%Y-%m-%d %H:%M:%S}", fmt::gmtime(time));
}

std::string state_text(const json::value& item) {
    const std::string status = text_in(item, "status");
    if (status == "waiting") return "not confirmed yet";
    if (status == "lost") return "LOST: another payment spent the same coins";
    const auto count = count_in(item, "confirmations");
    return fmt::format("{} confirmation{}", count, count == 1 ? "" : "s");
}

/// The change of the wallet's balance: "+1.50", "-0.25". Nothing if the answer is not understood.
std::optional<std::string> sum_text(const json::value& item) {
    const auto received = amount_in(item, "received");
    const auto sent = amount_in(item, "sent");
    if (!received || !sent) return std::nullopt;
    const bool gained = *received >= *sent;
    const Amount sum{gained ? received->value - sent->value : sent->value - received->value};
    return fmt::format("{}{}", gained ? '+' : '-', to_text(sum));
}

Result<void> show_item(const json::value& item) {
    const auto sum = sum_text(item);
    if (!sum) return not_understood("listtransactions");
    const std::string category = text_in(item, "category");
    fmt::print("{}  {:>16} BZT  {}\n", time_text(item), *sum,
               category == "generate" ? "mined, " + state_text(item) : state_text(item));
    for (const json::value& other : items_of(member_of(item, "counterparts")))
        fmt::print("    {} {}\n", category == "send" ? "to  " : "from", text_in(other, "address"));
    fmt::print("    payment {}\n", text_in(item, "txid"));
    return {};
}

Result<void> show_history(const NodeLocation& location, std::uint32_t count) {
    auto node = connect_to_node(location);
    if (!node) return unexpected{node.error()};
    const auto answer = call(*node, "listtransactions", std::array{std::to_string(count)});
    if (!answer) return unexpected{answer.error()};
    const json::value list = json_or_null(*answer);
    const auto items = items_of(list);
    if (items.empty()) fmt::print("no payments yet\n");
    for (const json::value& item : items)
        if (auto shown = show_item(item); !shown) return shown;
    return {};
}

}  // namespace

Command add_wallet_history(CLI::App& wallet) {
    CLI::App* app =
        wallet.add_subcommand("history", "List the payments of a node's wallet, newest first");
    const auto location = std::make_shared<NodeLocation>();
    const auto count = std::make_shared<std::uint32_t>(10);
    app->add_option("--count", *count, "Number of payments to list (default: 10)")
        ->option_text("NUMBER")
        ->check(allow_whole_number(0, 10'000));
    add_node_location(*app, *location);
    app->footer("Example: bezant wallet history --data one --count 20");
    return {app, [location, count] { return exit_code_of(show_history(*location, *count)); }};
}

}  // namespace bezant::cli
