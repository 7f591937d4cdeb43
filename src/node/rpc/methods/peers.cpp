// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <algorithm>
#include <boost/json.hpp>

#include "node/rpc/methods/groups.hpp"

namespace bezant::rpc {

namespace {

using node::PeerName;

Result<PeerName, RpcError> address_argument(const Call& call, std::size_t i) {
    if (auto name = PeerName::from_text(call.arguments.text(i))) return *std::move(name);
    return fail(ErrorCode::invalid_host,
                "this is not an address or a name with a port, such as 192.0.2.1:7333 or "
                "ada.example:7333");
}

const node::PeerReport* find_peer(const std::vector<node::PeerReport>& peers,
                                  const PeerName& name) {
    const auto found = std::ranges::find_if(peers, [&](const node::PeerReport& peer) {
        return peer.address == name.address() || peer.dialled_as == name.text();
    });
    return found == peers.end() ? nullptr : &*found;
}

bool is_added(const Call& call, const PeerName& address) {
    const auto added = call.node.dialled();
    return std::ranges::find(added, address) != added.end();
}

Answer add(const Call& call, const PeerName& address) {
    if (is_added(call, address))
        return fail(ErrorCode::already_added, address.text() + " was added already");
    call.node.keep_dialling(address);
    return json::value(nullptr);
}

Answer remove(const Call& call, const PeerName& address) {
    if (call.node.stop_dialling(address)) return json::value(nullptr);
    return fail(ErrorCode::not_added, address.text() + " was not added");
}

Answer try_once(const Call& call, const PeerName& address) {
    if (!is_added(call, address)) call.node.dial_once(address);
    return json::value(nullptr);
}

Answer add_node(const Call& call) {
    const auto address = address_argument(call, 0);
    if (!address) return unexpected{address.error()};
    const std::string command = call.arguments.text(1);
    if (command == "add") return add(call, *address);
    if (command == "remove") return remove(call, *address);
    if (command == "onetry") return try_once(call, *address);
    return fail(ErrorCode::invalid_parameter,
                "parameter 'command': expected add, remove or onetry");
}

json::object added_in_json(const PeerName& address, const std::vector<node::PeerReport>& peers) {
    return {{"addednode", address.text()}, {"connected", find_peer(peers, address) != nullptr}};
}

Answer get_added_node_info(const Call& call) {
    const auto peers = call.node.peers();
    json::array list;
    if (!call.arguments.has(0)) {
        for (const PeerName& address : call.node.dialled())
            list.emplace_back(added_in_json(address, peers));
        return list;
    }
    const auto address = address_argument(call, 0);
    if (!address) return unexpected{address.error()};
    if (!is_added(call, *address))
        return fail(ErrorCode::not_added, address->text() + " was not added");
    list.emplace_back(added_in_json(*address, peers));
    return list;
}

Result<PeerId, RpcError> peer_argument(const Call& call) {
    if (call.arguments.has(0) == call.arguments.has(1))
        return fail(ErrorCode::invalid_params, "expected either 'address' or 'nodeid'");
    if (call.arguments.has(1)) return PeerId{call.arguments.number(1)};
    const auto address = address_argument(call, 0);
    if (!address) return unexpected{address.error()};
    const auto peers = call.node.peers();
    if (const auto* peer = find_peer(peers, *address)) return peer->id;
    return fail(ErrorCode::not_connected, address->text() + " is not connected");
}

Answer disconnect_node(const Call& call) {
    const auto peer = peer_argument(call);
    if (!peer) return unexpected{peer.error()};
    if (call.node.disconnect(*peer)) return json::value(nullptr);
    return fail(ErrorCode::not_connected, fmt::format("there is no peer with id {}", peer->value));
}

const ErrorCase bad_address{ErrorCode::invalid_host, "the address is not of the form HOST:PORT"};

}  // namespace

std::vector<Method> peer_methods() {
    using enum ParameterType;
    constexpr std::string_view group = "Network";
    return {
        {"addnode",
         group,
         "Connects to a node, now or permanently, or stops reconnecting to it",
         {{"node", text,
           "address or name of the node, and its port; a name is looked up at each attempt"},
          {"command", text,
           "add: connect now, and again whenever the connection is lost; remove: no longer "
           "reconnect; onetry: connect once"}},
         "Null.",
         {bad_address,
          {ErrorCode::already_added, "the node was added already"},
          {ErrorCode::not_added, "the node was not added"},
          {ErrorCode::invalid_parameter, "the command is not add, remove or onetry"}},
         "192.0.2.1:7333 add",
         add_node},
        {"getaddednodeinfo",
         group,
         "Lists the nodes that this node always reconnects to",
         {{"node", text, "return only the node with this address and port", "null"}},
         "A list of objects: `addednode` (address and port), `connected` (whether it is connected "
         "now).",
         {bad_address, {ErrorCode::not_added, "the node was not added"}},
         "",
         get_added_node_info},
        {"disconnectnode",
         group,
         "Disconnects a peer",
         {{"address", text, "address and port of the peer", "null"},
          {"nodeid", number, "id of the peer in getpeerinfo; give either this or `address`",
           "null"}},
         "Null.",
         {bad_address,
          {ErrorCode::not_connected, "no such peer is connected"},
          {ErrorCode::invalid_params, "both parameters are given, or neither"}},
         "192.0.2.1:7333",
         disconnect_node},
    };
}

}  // namespace bezant::rpc
