// SPDX-License-Identifier: Apache-2.0
// Participants that find each other: addresses, dials, and what is kept of them over restarts.
#include <algorithm>
#include <utility>

#include "core/participant/addresses/address_book_codec.hpp"
#include "sim/engine/engine.hpp"

namespace bezant::sim {

namespace {

/// The handshakes of TCP and TLS 1.3 take a round trip each.
constexpr std::int64_t latencies_of_a_dial = 4;

}  // namespace

/// Adds to a seat what a participant needs to find others.
void Engine::prepare_discovery(ParticipantId who, Seat& seat) {
    Machine& machine = machines_[who];
    seat.options.advertised_address = directory_.home(who);
    seat.options.address_realm = AddressRealm::internet;
    if (machine.storage->disk.peers().empty()) return;
    auto peers = decode_address_book(machine.storage->disk.peers(), seat.options.address_book,
                                     seat.options.address_realm);
    CHECK(peers, "simulated disks can be read");
    const std::size_t anchors = std::min(scenario_.discovery.anchors, peers->anchors.size());
    peers->anchors.resize(anchors);
    seat.remembered = *std::move(peers);
}

/// Tells a participant of those that it knows by the graph.
void Engine::introduce_by_graph(ParticipantId who) {
    std::vector<NetworkAddress> addresses;
    for (const NodeIndex other : graph_.neighbours(who))
        addresses.push_back(directory_.home(other));
    introduce(who, std::move(addresses));
}

// One microsecond later, so that a participant that starts now has started.
void Engine::introduce(ParticipantId who, std::vector<NetworkAddress> addresses) {
    schedule<LocalEvent>(timeline_.now() + microseconds(1), EventKind::introduction, who,
                         timeline_.world(), AddressesGiven{std::move(addresses)},
                         machines_[who].incarnation);
}

/// Schedules the end of a handshake with whoever answers at this address.
void Engine::dial(ParticipantId who, const NetworkAddress& address, Time at) {
    const auto answerer = directory_.find(address);
    const bool is_another = answerer && *answerer != who;
    const Edge pair = is_another ? edge_of(who, *answerer) : Edge{};
    const Duration latency =
        is_another ? connections_.latency_between(pair, traits_of(pair)) : Duration{};
    schedule<DialArrival>(at + latency * latencies_of_a_dial, EventKind::dial, who, who, address,
                          machines_[who].incarnation);
}

/// Connects the dialler if somebody answers. That participant decides later whether it has
/// room for another peer.
void Engine::finish_dial(ParticipantId dialler, const NetworkAddress& address) {
    const auto answerer = directory_.find(address);
    if (answerer && *answerer != dialler && can_connect(edge_of(dialler, *answerer)))
        return connect_dial(idle_link(edge_of(dialler, *answerer)), dialler, address);
    schedule<LocalEvent>(timeline_.now() + dial_time_max, EventKind::dial_failed, dialler, dialler,
                         DialFailed{address}, machines_[dialler].incarnation);
}

/// Both ends learn of the connection at once: the last message of the handshake is half way between
/// them.
void Engine::connect_dial(Connections::EdgeIndex edge, ParticipantId dialler,
                          const NetworkAddress& address) {
    const auto ends = connections_.open(edge, dialler);
    listener_.connection_changed(ends[0].who, ends[1].who, true);
    const std::size_t side = ends[0].who == dialler ? 0 : 1;
    const auto tell = [&](const Connections::End& end, const Connections::End& other,
                          PeerConnected event) {
        schedule<ConnectionChange>(timeline_.now(), EventKind::connection, end.who, other.who,
                                   event, machines_[end.who].incarnation);
    };
    const auto& [dialling, dialled] = std::pair{ends[side], ends[1 - side]};
    tell(dialling, dialled, {.peer = dialling.peer, .outbound = true, .address = address});
    tell(dialled, dialling, {.peer = dialled.peer, .address = directory_.next_origin(dialler)});
}

/// Returns what the graph says of this pair, if they know each other by it.
LinkTraits Engine::traits_of(Edge pair) const {
    const auto in_graph = graph_.find(pair);
    return in_graph ? graph_.traits(*in_graph) : LinkTraits{};
}

/// Returns a link of this pair that carries no connection, and makes one if there is none.
Connections::EdgeIndex Engine::idle_link(Edge pair) {
    for (const Connections::EdgeIndex edge : connections_.links_between(pair))
        if (connections_.is_idle(edge)) return edge;
    const Connections::EdgeIndex made = connections_.add_link(pair, traits_of(pair));
    obstacles_.add_link(made);
    return made;
}

/// With discovery, removes the links of a pair once none of them carries a connection. They go
/// together, so that their order does not depend on which connection ended first.
void Engine::remove_idle_links(Edge pair) {
    const auto is_idle = [&](Connections::EdgeIndex edge) { return connections_.is_idle(edge); };
    if (has_discovery() && std::ranges::all_of(connections_.links_between(pair), is_idle))
        connections_.remove_links(pair);
}

}  // namespace bezant::sim
