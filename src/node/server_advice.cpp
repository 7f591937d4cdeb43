// SPDX-License-Identifier: Apache-2.0
// The advice on the servers of wallets.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "node/machine_names.hpp"
#include "node/signed_advice.hpp"

namespace bezant::node {

namespace {

using ServerList = std::vector<MemberServer>;

/// Returns the URL of a server that does not answer, with this node's own reason if it has one.
std::string url_with_failure(const MemberServer& server) {
    return server.failure && !server.has_answered_here()
               ? fmt::format("{} ({})", server.notice.url, *server.failure)
               : server.notice.url;
}

std::string advice_on_silence(const MemberServer& server) {
    const bool has_failed_here = server.is_own && server.failure && !server.has_answered_here();
    return fmt::format(
        "{} does not answer, although its node runs: {}{}", url_with_failure(server),
        has_tls(server.notice.url) ? "check that the name leads to that machine, that its ports 80 "
                                     "and 443 are open, and that Caddy runs"
                                   : "open that port in the machine's firewall and router",
        has_failed_here ? ". If it opens on mobile data, only NAT loopback is missing in the router"
                        : "");
}

std::string advice_on_own_address(ConditionKind kind, const MemberServer& server) {
    if (kind == ConditionKind::untried)
        return fmt::format(
            "only this machine has tried {}: open it once on a phone with mobile data",
            server.notice.url);
    return fmt::format(
        "other machines reach this one, but it cannot open its own address {}, so phones in its "
        "network probably cannot either: "
        "switch on NAT loopback in the router, or let the router resolve that name to this machine",
        url_with_failure(server));
}

std::string advice_on_page(const SignedChain& chain, const ServerList& servers) {
    const auto found = std::ranges::find_if(servers, &MemberServer::has_page);
    if (found != servers.end() && found->state == MemberServer::State::silent)
        return advice_on_silence(*found);
    return fmt::format(
        "{} is off: start that machine. If it is gone for good, remove it from the club, and the "
        "nodes choose another page",
        chain.servers().trials().page);
}

std::string advice_without_server(const SignedChain& chain, const ServerList& servers) {
    const ServerTrials& trials = chain.servers().trials();
    if (trials.page_machine || std::ranges::any_of(servers, &MemberServer::has_page))
        return "members cannot pay, because no server works that they can use. " +
               advice_on_page(chain, servers);
    return fmt::format(
        "members depend on {}, which is the address of no machine of the club. If that machine is "
        "new, go on with 'bezant signers add', or admit it. "
        "Otherwise start it, and give it this address with --public or wallets-url",
        trials.page);
}

std::string advice_on_single_server(const Condition& condition, const SignedChain& chain,
                                    const ServerList& servers) {
    std::vector<std::string> names;
    for (const MachineId id : condition.machines) {
        const auto found = std::ranges::find(servers, id, &MemberServer::machine);
        names.push_back(found != servers.end() && found->is_usable
                            ? std::string{host_of_url(found->notice.url)}
                            : name_of(facts_of_machine(chain, id)));
    }
    const auto failed = std::ranges::find_if(servers, [](const MemberServer& each) {
        return each.is_usable && each.is_signers && each.state != MemberServer::State::works;
    });
    std::string remedy =
        "give a second signer's machine an address that they can use, with 'bezant club FOLDER "
        "--public NAME'";
    if (failed != servers.end()) remedy = "bring back " + failed->notice.url;
    return fmt::format("members cannot pay while {} is off: {}",
                       names.empty() ? "one machine" : fmt::to_string(fmt::join(names, " or ")),
                       remedy);
}

}  // namespace

std::string advice_on_servers(const Condition& condition, const SignedChain& chain) {
    const ServerList servers = chain.servers().judged();
    if (condition.kind == ConditionKind::no_server) return advice_without_server(chain, servers);
    if (condition.kind == ConditionKind::no_page)
        return "links and printed codes open only on phones that have opened the club's page "
               "before. " +
               advice_on_page(chain, servers);
    if (condition.kind == ConditionKind::single_server)
        return advice_on_single_server(condition, chain, servers);
    std::vector<std::string> texts;
    for (const MemberServer& server : servers) {
        if (std::ranges::count(condition.machines, server.machine) == 0) continue;
        texts.push_back(condition.kind == ConditionKind::silent_server
                            ? advice_on_silence(server)
                            : advice_on_own_address(condition.kind, server));
    }
    return fmt::to_string(fmt::join(texts, ". "));
}

}  // namespace bezant::node
