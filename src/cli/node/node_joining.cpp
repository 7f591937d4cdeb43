// SPDX-License-Identifier: Apache-2.0
#include "cli/node/node_joining.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdio>

#include "cli/network/club_folder.hpp"
#include "cli/network/known_network.hpp"
#include "cli/network/served_network.hpp"
#include "cli/node/wallet_serving.hpp"
#include "cli/wallet/light/joining.hpp"
#include "core/base/hex.hpp"
#include "core/participant/signing/signed_chain.hpp"
#include "node/driver/signing_files.hpp"
#include "node/nonblocking_output.hpp"
#include "system/files.hpp"

namespace bezant::cli {

namespace {

// Both are beside the store, which an operator may have to move away.

/// A node that has joined does not need the server, and must not be held up by it.
constexpr WebClient::Patience patience_at_restart{std::chrono::seconds{1}, std::chrono::seconds{3}};

/// A network file, and the node's folder that is to have it.
struct JoinedNetwork {
    std::filesystem::path folder;
    NetworkFile file;
};

Result<light::Link> invitation_in(const NodeFlags& flags) {
    if (!flags.network.empty()) {
        return unexpected{usage_error("the invitation names the network, and so does --network",
                                      "leave one out")};
    }
    if (flags.only_node) {
        return unexpected{
            usage_error("a node that joins others is not the only one", "leave out --only-node")};
    }
    auto link = light::link_from_text(flags.invitation);
    if (!link) return unexpected{as_kind(ErrorKind::usage, link.error())};
    if (!link->server.empty() && !link->network.empty()) return link;
    return unexpected{usage_error(
        link->server.empty() ? "the link names no server"
                             : "the link names no network, but only the server " + link->server,
        "write the whole invitation in single quotes, as 'bezant rpc getinvitation' prints it")};
}

/// Returns the URLs of the servers that may hand out the network file.
std::vector<std::string> servers_to_ask(const light::Link& invitation) {
    std::vector<std::string> servers = invitation.further_servers;
    servers.insert(servers.begin(), invitation.server);
    return servers;
}

/// Refuses a folder that has the file or the store of another network. A store whose network is
/// not noted is checked when the node opens it.
Result<void> check_folder(const std::filesystem::path& folder, const light::Fingerprint& invited) {
    std::vector<std::string> names{(folder / club_network_name).string()};
    if (system::is_taken(folder / "store") && system::is_taken(folder / "network"))
        names.push_back(known_network(folder, {}).value_or(""));
    for (const std::string& name : names) {
        if (!no_such_network(name).empty()) continue;
        const auto network = network_named(name);
        if (!network) return unexpected{network.error()};
        if (light::fingerprint_of(network->parameters.genesis_hash) == invited) continue;
        return unexpected{input_error(
            fmt::format("{} belongs to the network {}, and the invitation is to another",
                        folder.string(), network->parameters.name),
            "name a new folder with --data")};
    }
    return {};
}

/// Returns what an earlier start has saved, in this folder or else in any default one.
std::optional<JoinedNetwork> saved_network(const std::filesystem::path& given,
                                           const light::Fingerprint& invited) {
    for (const auto& folder : given.empty() ? default_folders() : std::vector{given}) {
        const auto file = read_network_file((folder / club_network_name).string());
        if (file && fingerprint_of(*file) == invited) return JoinedNetwork{folder, *file};
    }
    return std::nullopt;
}

Result<JoinedNetwork> save(JoinedNetwork joined) {
    const auto written = write_club_network(joined.folder, joined.file);
    if (!written) return unexpected{written.error()};
    return joined;
}

/// Adds the peers of an invitation whose server is on a new host, as after the club has moved.
Result<JoinedNetwork> with_new_peers(JoinedNetwork joined, NetworkRequest request) {
    std::vector<node::PeerName>& peers = joined.file.peers;
    const std::string_view host = host_of_url(request.servers.front());
    if (std::ranges::count(peers, host, &node::PeerName::host) != 0) return joined;
    constexpr std::size_t peers_max = 32;
    request.servers = request.servers.first(1);
    request.patience = patience_at_restart;
    const auto served = fetch_network(request);
    if (!served) return joined;
    const std::size_t known = peers.size();
    for (const node::PeerName& peer : served->peers) {
        if (peers.size() < peers_max && std::ranges::count(peers, peer) == 0) peers.push_back(peer);
    }
    if (peers.size() == known) return joined;
    return save(std::move(joined));
}

Result<JoinedNetwork> join_network(const NodeFlags& flags, const light::Link& invitation) {
    std::filesystem::path folder = flags.folder;
    if (!folder.empty()) {
        if (auto fits = check_folder(folder, invitation.network); !fits)
            return unexpected{fits.error()};
    }
    const std::vector<std::string> servers = servers_to_ask(invitation);
    const NetworkRequest request{.servers = servers,
                                 .network = invitation.network,
                                 .needs_peer = flags.connect.empty(),
                                 .patience = patience_with_only_server};
    if (auto saved = saved_network(folder, invitation.network))
        return with_new_peers(*std::move(saved), request);
    const auto file = fetch_network(request);
    if (!file) return unexpected{file.error()};
    if (folder.empty()) {
        folder = ChosenNetwork{parameters_of(*file).value(), *file}.data_folder();
        // A file there is damaged, and may have what its owner has written.
        if (auto fits = check_folder(folder, invitation.network); !fits)
            return unexpected{fits.error()};
    }
    return save({folder, *file});
}

unexpected<Error> failure_to_join(Error error) {
    if (error.where.empty()) error.where = "--join";
    return unexpected{std::move(error)};
}

/// Returns where other machines may dial this node. Its own hosts are not told, because a proxy may
/// be there to hide them.
std::optional<NetworkAddress> address_for_peers(const node::RunningNode& node,
                                                const node::NodeOptions& options) {
    const std::vector<NetworkAddress>& all = node.about().listens_at;
    if (all.empty()) return std::nullopt;
    if (options.participant.advertised_address) return options.participant.advertised_address;
    const auto remote = std::ranges::find_if_not(all, is_loopback, &NetworkAddress::host);
    if (remote == all.end()) return all.front();
    return NetworkAddress{ipv4_host(0, 0, 0, 0), remote->port};
}

}  // namespace

Result<std::string> apply_invitation(const CLI::App& app, NodeFlags& flags) {
    const auto invitation = invitation_in(flags);
    if (!invitation) return failure_to_join(invitation.error());
    const auto joined = join_network(flags, *invitation);
    if (!joined) return failure_to_join(joined.error());
    flags.folder = joined->folder.string();
    flags.network = (joined->folder / club_network_name).string();
    if (app.count("--index") == 0) flags.index = true;
    if (app.count("--serve-wallets") == 0 && flags.index)
        flags.serve_wallets = usual_wallets_address;
    // The members' phones keep their wallets with the page that has invited them.
    const bool is_reached_as_far =
        !light::is_loopback_url(invitation->server) || flags.serve_wallets.starts_with("127.");
    if (is_reached_as_far && !joined->file.signers.empty()) flags.invited_page = invitation->server;
    if (!joined->file.signers.empty() && app.count("--sign") == 0) {
        flags.signing_key = (joined->folder / club_key_name).string();
        if (const auto key = node::load_or_make_signing_key(flags.signing_key); !key)
            return failure_to_join(key.error());
    }
    return invitation->epoch;
}

Result<NetworkFile> join_into(const std::string& folder, const light::Link& invitation,
                              std::vector<std::string> named_peers) {
    NodeFlags flags;
    flags.folder = folder;
    flags.invitation = to_text(invitation);
    flags.connect = std::move(named_peers);
    if (const auto whole = invitation_in(flags); !whole) return failure_to_join(whole.error());
    auto joined = join_network(flags, invitation);
    if (!joined) return failure_to_join(joined.error());
    return std::move(joined->file);
}

void print_signing_key(const node::RunningNode& node) {
    const SignedChain* const chain = node.participant().signed_chain();
    if (chain == nullptr || !chain->voter().key()) return;
    const PublicKey& key = node.participant().public_key();
    std::string text = fmt::format("Key of this machine: {}\n", to_hex(key.view()));
    if (!position_in(chain->epochs().current().signers, key)) {
        text += fmt::format(
            "To make it one of the club's machines, a signer runs: bezant signers admit {}\n"
            "To make it a signer, each signer who approves runs: bezant signers add {}\n",
            machine_id_text(chain->machines().own().value().id), to_hex(key.view()));
    }
    node::NonblockingOutput{stdout}.write(text);
}

bool has_joined_key(const std::filesystem::path& folder) {
    return system::is_taken(folder / club_key_name);
}

void admit_joining_nodes(serving::WalletServer& server, const node::RunningNode& node,
                         const node::NodeOptions& options, const ChosenNetwork& network) {
    server.set_joining_reply(joining_reply(network.file, address_for_peers(node, options)));
}

}  // namespace bezant::cli
