// SPDX-License-Identifier: Apache-2.0
#include "cli/network/served_network.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "core/text/toml_reader.hpp"
#include "node/serving/wallet_site.hpp"

namespace bezant::cli {

namespace {

/// A node dials its named peers for ever, so a server may name only so many.
constexpr std::size_t served_peers_max = 16;

bool is_on_loopback(const node::PeerName& peer) {
    return peer.address() ? is_loopback(peer.address()->host) : peer.host() == "localhost";
}

bool is_this_machine(const std::string& server) {
    const auto host = peer_named(std::string{host_of_url(server)}, 1);
    return host && is_on_loopback(*host);
}

Error failure_to_ask(const std::string& server, const WebClient::Ended& ended) {
    if (ended.status == 403) {
        return environment_error(server + " serves plain http only to its own network",
                                 "take the club's https invitation, which its founder gets with "
                                 "'bezant club FOLDER --public NAME'");
    }
    return environment_error(fmt::format("{} does not answer ({})", server, ended.reply.error()),
                             "check that its node runs and that this machine reaches it, or take "
                             "the invitation of another member's node");
}

/// Returns the server's node, unless it accepts no peers from this machine.
std::optional<node::PeerName> node_of_server(const std::string& server, std::string_view line) {
    const auto address = network_address_from_text(line);
    if (!address || (is_loopback(address->host) && !is_this_machine(server))) return std::nullopt;
    if (!is_unspecified(address->host)) return *address;
    return node::PeerName::from_text(fmt::format("{}:{}", host_of_url(server), address->port));
}

Result<NetworkFile> checked_file(const std::string& server, std::string_view text,
                                 const light::Fingerprint& network) {
    if (text.empty()) {
        return unexpected{
            input_error(fmt::format("{} serves a network that has no network file", server),
                        "use --network NAME --connect HOST in place of --join")};
    }
    auto file = network_file_in(text, server);
    if (!file) {
        return unexpected{environment_error(
            fmt::format("{} sends no network file that this program can read", server),
            "check the invitation; if its node is of a later release, upgrade")};
    }
    if (fingerprint_of(*file) == network) return file;
    return unexpected{
        input_error(fmt::format("{} serves another network than that of the invitation", server),
                    "ask for the invitation again, and copy all of it")};
}

Result<NetworkFile> file_in_reply(const std::string& server, const WebClient::Ended& ended,
                                  const NetworkRequest& request) {
    if (!ended.reply) return unexpected{failure_to_ask(server, ended)};
    const std::string text{ended.reply->begin(), ended.reply->end()};
    const std::size_t line_end = text.find('\n');
    // Without a first line, npos + 1 makes the whole text the file.
    auto file = checked_file(server, std::string_view{text}.substr(line_end + 1), request.network);
    if (!file) return file;
    std::vector<node::PeerName>& peers = file->peers;
    if (!is_this_machine(server)) std::erase_if(peers, is_on_loopback);
    while (peers.size() >= served_peers_max) peers.pop_back();
    const auto peer = node_of_server(server, std::string_view{text}.substr(0, line_end));
    if (peer && std::ranges::count(peers, *peer) == 0) peers.push_back(*peer);
    if (peer || !request.needs_peer) return file;
    return unexpected{environment_error(
        fmt::format("the node of {} does not listen for peers from other machines", server),
        "ask its owner to start it without --no-listen and --listen, or name another node with "
        "--connect HOST")};
}

}  // namespace

std::string joining_reply(const std::optional<NetworkFile>& file,
                          const std::optional<NetworkAddress>& peers_at) {
    return fmt::format("{}\n{}", peers_at ? to_text(*peers_at) : "",
                       file ? text_of(*file, parameters_of(*file).value()) : "");
}

light::Fingerprint fingerprint_of(const NetworkFile& file) {
    return light::fingerprint_of(parameters_of(file).value().genesis_hash);
}

Result<NetworkFile> fetch_network(const NetworkRequest& request) {
    WebClient client{toml_bytes_max};
    Error failure;
    for (std::size_t next = 0; next < request.servers.size() || !client.is_idle();) {
        if (client.is_idle()) {
            client.post(next, request.servers[next] + std::string{serving::joining_path}, {});
            ++next;
        }
        for (const WebClient::Ended& ended : client.wait(request.patience)) {
            auto file = file_in_reply(request.servers[ended.number], ended, request);
            if (file) return file;
            if (!failure.what.empty())
                file.error().what = failure.what + "\n  " + file.error().what;
            failure = file.error();
        }
    }
    return unexpected{failure};
}

}  // namespace bezant::cli
