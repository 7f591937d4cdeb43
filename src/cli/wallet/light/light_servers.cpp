// SPDX-License-Identifier: Apache-2.0
// `bezant wallet servers` adds and removes a light wallet's servers, asks each, and lists them.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <memory>
#include <utility>

#include "cli/wallet/light/joining.hpp"
#include "cli/wallet/light/light_driver.hpp"
#include "cli/wallet/wallet_access.hpp"
#include "cli/wallet/wallet_commands.hpp"
#include "study/report/wrapped_text.hpp"
#include "system/wall_clock.hpp"
#include "wallet/light/problem.hpp"

namespace bezant::cli {

namespace {

struct ServersFlags {
    LightFlags light;
    std::vector<std::string> removed;
    bool is_json = false;
};

Result<void> remove_servers(LightDriver& driver, const std::vector<std::string>& urls) {
    for (const std::string& url : urls) {
        const auto link = light::link_from_text(url);
        if (!link || std::ranges::count(driver.wallet().stored().servers, link->server,
                                        &light::KnownServer::url) == 0) {
            return unexpected{usage_error(fmt::format("{} has no server {}", driver.path(), url),
                                          "without --remove, the command lists its servers")};
        }
        driver.wallet().source().remove_server(link->server);
    }
    return {};
}

/// Returns the names of a server's problems or, without any, "ok" if it is synced, else "behind".
std::vector<std::string_view> conditions_of(const std::string& server,
                                            const light::LightWallet& wallet) {
    const Time now = system::time_of_day();
    std::vector<std::string_view> names;
    for (const light::Problem& problem : wallet.source().problems(now))
        if (problem.server == server) names.push_back(to_text(problem.kind));
    if (!names.empty()) return names;
    return {std::ranges::count(wallet.source().synced_servers(now), server) > 0 ? "ok" : "behind"};
}

// `open` adds the servers of --server, and `refresh` saves the list before it asks the servers.
Result<void> list_servers(const ServersFlags& flags) {
    const auto opened = LightDriver::open(flags.light, LightDriver::Use::look);
    if (!opened) return unexpected{opened.error()};
    LightDriver& driver = **opened;
    if (auto removed = remove_servers(driver, flags.removed); !removed) return removed;
    // Wait also for servers that timed out lately, so that each condition is fresh.
    driver.wallet().source().forget_silence();
    if (auto refreshed = driver.refresh(); !refreshed) return refreshed;
    json::array list;
    std::string text;
    for (const light::KnownServer& server : driver.wallet().stored().servers) {
        const auto conditions = conditions_of(server.url, driver.wallet());
        list.push_back({{"url", server.url},
                        {"conditions", json::array(conditions.begin(), conditions.end())}});
        text += fmt::format("{}  {}\n", server.url, fmt::join(conditions, " "));
    }
    print_result(flags.is_json, list, text);
    driver.warn();
    // Name further servers that the user could add.
    driver.tell_offers();
    return {};
}

/// Returns the help's list of problems, each with the warning that a wallet gives for it.
std::string help_on_problems() {
    std::string text = "Problems of servers and light wallets, with their warnings:\n";
    // `expired` is the last ProblemKind.
    for (int number = 0; number <= std::to_underlying(light::ProblemKind::expired); ++number) {
        const auto kind = static_cast<light::ProblemKind>(number);
        text +=
            report::wrapped({}, fmt::format("  {:<21}", std::string{to_text(kind)} + ':'),
                            to_text(light::problem_of(kind, "SERVER", std::string{"..."}).phrase));
    }
    return text;
}

}  // namespace

Command add_wallet_servers(CLI::App& wallet) {
    CLI::App* app =
        wallet.add_subcommand("servers", "List, add and remove the servers of a light wallet");
    const auto flags = std::make_shared<ServersFlags>();
    add_wallet_file(*app, flags->light.wallet)->required();
    add_json_flag(*app, flags->is_json);
    add_server_flag(*app, flags->light.servers, "Add this server; may be repeated");
    app->add_option("--remove", flags->removed, "Remove this server; may be repeated")
        ->check(allow_server())
        ->option_text("URL")
        ->allow_extra_args(false);
    app->footer(help_on_problems);
    app->footer(
        "The command asks each server, and prints 'ok' or what is wrong with it.\n"
        "Example: bezant wallet servers --wallet mia.bzw --remove http://ada:7434");
    return {app, [flags] { return exit_code_of(list_servers(*flags)); }};
}

}  // namespace bezant::cli
