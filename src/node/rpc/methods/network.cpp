// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <algorithm>
#include <boost/json.hpp>
#include <charconv>

#include "core/participant/message.hpp"
#include "node/rpc/methods/groups.hpp"

namespace bezant::rpc {

namespace {

json::value moment_in_json(const std::optional<Time>& moment) {
    return moment ? unix_seconds(*moment) : 0;
}

json::object peer_in_json(const Call& call, const node::PeerReport& peer) {
    return {{"id", peer.id.value},
            {"addr", to_text(peer.address)},
            {"inbound", !peer.outbound},
            {"identity", to_hex(peer.identity.view())},
            {"version", call.node.participant().version_of(peer.id)},
            {"banscore", call.node.participant().score_of(peer.id)},
            {"conntime", unix_seconds(peer.connected_at)},
            {"lastsend", moment_in_json(peer.last_sent_at)},
            {"lastrecv", moment_in_json(peer.last_received_at)},
            {"bytessent", peer.bytes_sent},
            {"bytesrecv", peer.bytes_received},
            {"messagessent", peer.messages_sent},
            {"messagesrecv", peer.messages_received},
            {"byteswaiting", peer.bytes_waiting}};
}

Answer get_peer_info(const Call& call) {
    json::array list;
    for (const node::PeerReport& peer : call.node.peers())
        list.emplace_back(peer_in_json(call, peer));
    return list;
}

Answer get_connection_count(const Call& call) { return json::value(call.node.peers().size()); }

/// What the node exchanged with all its peers since it started.
Answer get_net_totals(const Call& call) {
    Statistics::Traffic all = call.statistics.gone_peers;
    for (const node::PeerReport& peer : call.node.peers()) {
        all.sent += peer.bytes_sent;
        all.received += peer.bytes_received;
    }
    return json::object{{"totalbytesrecv", all.received},
                        {"totalbytessent", all.sent},
                        {"timemillis", call.node.now().microseconds / 1'000},
                        {"uploadtarget", json::object{{"target", 0}, {"target_reached", false}}}};
}

/// The version as a number, as bitcoind computes it: 10203 for 1.2.3, whatever commit follows.
std::uint32_t number_of_version(std::string_view version) {
    std::uint32_t number = 0;
    for (int part = 0; part < 3; ++part) {
        std::uint32_t value = 0;
        std::from_chars(version.data(), version.data() + version.size(), value);
        number = number * 100 + value;
        const std::size_t dot = version.find('.');
        version.remove_prefix(dot == version.npos ? version.size() : dot + 1);
    }
    return number;
}

/// Programs for bitcoind, which call by version 1 of JSON-RPC, read the version as a number.
json::value version_for(const Call& call) {
    const std::string& version = call.node.about().version;
    return call.is_version_1 ? json::value(number_of_version(version)) : json::value(version);
}

Answer get_network_info(const Call& call) {
    const node::NodeAbout& about = call.node.about();
    const auto peers = call.node.peers();
    const auto outbound = std::ranges::count_if(peers, &node::PeerReport::outbound);
    const Duration difference = call.node.participant().clock_difference();
    json::array addresses;
    for (const NetworkAddress& address : about.listens_at)
        addresses.emplace_back(
            json::object{{"address", to_text(address.host)}, {"port", address.port}});
    return json::object{{"version", version_for(call)},
                        {"subversion", fmt::format("/Bezant:{}/", about.version)},
                        {"protocolversion", protocol_version},
                        {"identity", to_hex(about.identity.view())},
                        {"connections", peers.size()},
                        {"connections_in", static_cast<std::int64_t>(peers.size()) - outbound},
                        {"connections_out", outbound},
                        {"timeoffset", difference.microseconds / seconds(1).microseconds},
                        {"relayfee", in_json(call.node.participant().mempool().fee_floor())},
                        {"localaddresses", std::move(addresses)}};
}

}  // namespace

std::vector<Method> network_methods() {
    constexpr std::string_view group = "Network";
    return {
        {"getpeerinfo",
         group,
         "Lists the connected peers",
         {},
         "A list of objects: `id`, `addr`, `inbound`, `identity` (its public key), `version` (of "
         "the protocol; 0 before its hello), `banscore` (its misbehaviour score; at 100 it is "
         "disconnected), `conntime` (when it connected), `lastsend` and `lastrecv` (0: never), "
         "`bytessent`, `bytesrecv`, `messagessent`, `messagesrecv`, `byteswaiting` (queued for the "
         "peer). Times are in seconds since 1970.",
         {},
         "",
         get_peer_info},
        {"getconnectioncount",
         group,
         "Returns the number of connected peers",
         {},
         "A number.",
         {},
         "",
         get_connection_count},
        {"getnettotals",
         group,
         "Returns how many bytes the node exchanged with its peers since it started",
         {},
         "An object: `totalbytesrecv`, `totalbytessent`, `timemillis` (milliseconds since 1970), "
         "`uploadtarget` (`target` is 0, because there is no limit, so `target_reached` is false).",
         {},
         "",
         get_net_totals},
        {"getnetworkinfo",
         group,
         "Returns this node's version, identity, connections and addresses",
         {},
         "An object: `version` (a string with release and commit, such as `1.2.3+0123456789`; in "
         "the answer to a call of JSON-RPC 1 a "
         "number, as in bitcoind: `10203`), `subversion` (`/Bezant:1.2.3+0123456789/`), "
         "`protocolversion`, "
         "`identity` (the node's public key), "
         "`connections`, `connections_in`, `connections_out`, `timeoffset` (by how many seconds "
         "the clocks of most peers are ahead of this node's, if it refuses blocks because of that; "
         "otherwise 0), `relayfee` (lowest fee that a payment must pay now, in BZT per kilobyte), "
         "`localaddresses` (where the node listens: `address`, `port`).",
         {},
         "",
         get_network_info},
    };
}

}  // namespace bezant::rpc
