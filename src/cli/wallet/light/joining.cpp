// SPDX-License-Identifier: Apache-2.0
#include "cli/wallet/light/joining.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <thread>

#include "cli/common/fitted_text.hpp"
#include "system/os/terminal.hpp"
#include "wallet/light/problem.hpp"

namespace bezant::cli {

namespace {

Result<light::Network> network_in(const WebClient::Ended& ended, const light::Link& link,
                                  const std::optional<BlockHash>& genesis) {
    if (!ended.reply) {
        return unexpected{environment_error(
            light::problem_of(light::ProblemKind::silent, link.server, ended.reply.error()).text)};
    }
    auto network = light::network_in_reply(link, *ended.reply);
    if (!network || !genesis || network->parameters.genesis_hash == *genesis) return network;
    return unexpected{
        input_error(fmt::format("{} serves the network {}, and the wallet is for another",
                                link.server, network->parameters.name),
                    "name a server of the wallet's network, or create a wallet for this one")};
}

void tell_user(const std::string& text) { say_aside(text + '\n'); }

/// Asks the first `at_once` links together, and each further one when those before it fail or are
/// slow. Returns the first network that fits, or an error that lists all failures.
Result<light::Network> ask_for_network(std::span<const light::Link> links, std::size_t at_once,
                                       const std::optional<BlockHash>& genesis) {
    WebClient client{light::reply_bytes_max};
    std::optional<Error> failure;
    auto due = std::chrono::steady_clock::now();
    for (std::size_t next = 0; next < links.size() || !client.is_idle();) {
        while (next < links.size() &&
               (next < at_once || client.is_idle() || std::chrono::steady_clock::now() > due)) {
            client.post(next, links[next].server + std::string{light::request_path},
                        light::network_request(links[next]));
            ++next;
            due = std::chrono::steady_clock::now() + patience_with_further_server.silence;
        }
        for (const WebClient::Ended& ended : client.wait(patience_with_only_server)) {
            auto network = network_in(ended, links[ended.number], genesis);
            if (network) return network;
            if (failure) network.error().what = failure->what + "\n  " + network.error().what;
            failure = network.error();
        }
    }
    return unexpected{*failure};
}

}  // namespace

ValueCheck allow_server() {
    return allow("an invitation, or a URL such as http://ada:7434",
                 [](const std::string& text) { return text.contains(':'); });
}

CLI::Option* add_server_flag(CLI::App& app, std::vector<std::string>& servers, const char* help) {
    return app.add_option("--server", servers, help)
        ->check(allow_server())
        ->option_text("URL|INVITATION")
        ->allow_extra_args(false);
}

Result<std::vector<light::Link>> links_of(const std::vector<std::string>& servers) {
    if (servers.size() > light::servers_max) {
        return unexpected{usage_error(
            fmt::format("a wallet has at most {} servers", light::servers_max), "name fewer")};
    }
    std::vector<light::Link> links;
    light::Fingerprint network;
    for (const std::string& text : servers) {
        auto link = light::link_from_text(text);
        if (link && link->server.empty())
            link = unexpected{usage_error("it names no server", "give a URL or an invitation")};
        if (link && !link->network.empty() && !network.empty() && link->network != network)
            link = unexpected{usage_error("the invitations are to different networks", "give one")};
        if (!link) {
            link.error().where = "--server";
            return unexpected{as_kind(ErrorKind::usage, link.error())};
        }
        if (network.empty()) network = link->network;
        links.push_back(*std::move(link));
    }
    return links;
}

// `vouched` merges what the invitations name: network, epoch and checkpoint. Each server is asked
// with that link, so any of them may supply the answer.
Result<light::Network> network_of_servers(std::span<const light::Link> links,
                                          const std::optional<BlockHash>& genesis,
                                          std::uint32_t wait_seconds) {
    light::Link vouched;
    for (const light::Link& link : links) {
        if (vouched.network.empty()) vouched.network = link.network;
        if (vouched.epoch.empty()) vouched.epoch = link.epoch;
        if (!vouched.block) vouched.block = link.block;
    }
    if (genesis && !vouched.network.empty() && vouched.network != light::fingerprint_of(*genesis)) {
        return unexpected{input_error("the invitation is to another network than the wallet's",
                                      "create a wallet for it with 'bezant wallet create'")};
    }
    std::vector<light::Link> asked;
    for (const light::Link& link : links) asked.emplace_back(vouched).server = link.server;
    // Use a link's fallback servers only if it names the network; else they could show any.
    for (const light::Link& link : links) {
        for (const std::string& url : link.further_servers) {
            if (!link.network.empty() && std::ranges::count(asked, url, &light::Link::server) == 0)
                asked.emplace_back(vouched).server = url;
        }
    }
    const auto end = std::chrono::steady_clock::now() + std::chrono::seconds{wait_seconds};
    auto network = ask_for_network(asked, links.size(), genesis);
    while (!network && network.error().kind == ErrorKind::environment &&
           std::chrono::steady_clock::now() < end) {
        std::this_thread::sleep_for(std::chrono::milliseconds{200});
        network = ask_for_network(asked, links.size(), genesis);
    }
    return network;
}

void add_stand_in(std::vector<light::Link>& links, const light::Network& network) {
    if (std::ranges::count(links, network.server, &light::Link::server) > 0) return;
    tell_user(
        fmt::format("{} does not answer, so the wallet also uses another server of the invitation.",
                    links.front().server));
    links.push_back({.server = network.server});
}

// With used keys the checkpoint only sets the least work that a chain must have. If no invitation
// names it, it is only a server's claim, so genesis replaces it.
light::StoredState first_state(light::Network network, std::span<const light::Link> links,
                               const keys::Keyring& keyring, light::KeyAge age) {
    const bool is_vouched =
        std::ranges::any_of(links, [](const light::Link& link) { return link.block.has_value(); });
    if (age == light::KeyAge::used && !is_vouched)
        network.checkpoint = light::Checkpoint::of_genesis(network.parameters);
    return light::new_state(network, keyring, age);
}

void explain_trust(const std::string& server) {
    tell_user(fmt::format(
        "{} is now a server of this wallet. It learns your addresses{}, and can withhold "
        "payments; it cannot spend your money.",
        server, server.starts_with("https") ? "" : ", as does the network without TLS"));
}

void explain_signers_servers(const std::vector<std::string>& servers) {
    if (servers.empty()) return;
    tell_user(
        fmt::format("The wallet now also uses these servers of the signers: {}. Each learns your "
                    "addresses; 'bezant wallet servers --remove URL' ends that.",
                    fmt::join(servers, ", ")));
}

void explain_offers(const std::vector<std::string>& servers) {
    if (servers.empty()) return;
    tell_user(
        fmt::format("Further servers are offered: {}. Each would learn your addresses, so add only "
                    "one that you know, with --server.",
                    fmt::join(servers, ", ")));
}

}  // namespace bezant::cli
