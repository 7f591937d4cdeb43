// SPDX-License-Identifier: Apache-2.0
// Which links carry a connection, and how connections begin and end.

#include "sim/engine/engine.hpp"
#include "sim/results/wording.hpp"

namespace bezant::sim {

namespace {

/// Whether an honest peer, or the network between, can have caused this.
bool may_be_innocent(Misconduct why) {
    return why == Misconduct::silent || why == Misconduct::withheld_data;
}

}  // namespace

void Engine::partition(const std::vector<bool>& side) {
    obstacles_.partition(side);
    for (Connections::EdgeIndex edge = 0; edge < connections_.edge_count(); ++edge) {
        const Edge ends = connections_.ends_of(edge);
        if (side[ends.low] == side[ends.high]) continue;
        disconnect(edge);
        connect_if_possible(edge);
    }
    ++links_lost_;
}

void Engine::heal(const std::vector<bool>& side) {
    for (Connections::EdgeIndex edge = 0; edge < connections_.edge_count(); ++edge)
        if (is_crossing(edge)) disconnect(edge);
    obstacles_.heal(side);
    for (Connections::EdgeIndex edge = 0; edge < connections_.edge_count(); ++edge)
        connect_if_possible(edge);
}

void Engine::set_cut(Edge pair, bool cut) {
    if (cut) {
        obstacles_.cut(pair);
        ++links_lost_;
    } else {
        obstacles_.restore(pair);
    }
    const auto links = connections_.links_between(pair);
    for (const Connections::EdgeIndex edge : std::vector(links.begin(), links.end())) {
        if (cut) {
            disconnect(edge);
        } else {
            obstacles_.forget_refusals(edge);
            connect_if_possible(edge);
        }
    }
}

void Engine::add_link(Edge pair, const LinkTraits& traits) {
    CHECK(!has_discovery() && connections_.links_between(pair).empty(), "the pair has no link");
    obstacles_.add_link(connections_.add_link(pair, traits));
    set_cut(pair, false);
}

void Engine::remove_link(Edge pair) {
    set_cut(pair, true);
    connections_.remove_links(pair);
}

void Engine::restore_all_links() {
    obstacles_.restore_all();
    for (Connections::EdgeIndex edge = 0; edge < connections_.edge_count(); ++edge) {
        obstacles_.forget_refusals(edge);
        connect_if_possible(edge);
    }
}

bool Engine::can_connect(Edge pair) const {
    return !obstacles_.separate(pair) && is_running(pair.low) && is_running(pair.high);
}

bool Engine::is_usable(Connections::EdgeIndex edge) const {
    return !connections_.is_removed(edge) && can_connect(connections_.ends_of(edge)) &&
           !obstacles_.is_refused(edge);
}

Sentence Engine::obstacle_of(Connections::EdgeIndex edge) const {
    const Edge ends = connections_.ends_of(edge);
    if (connections_.is_removed(edge))
        return sentence("the link of {} was removed", named(std::array{ends.low, ends.high}));
    if (!is_running(ends.low)) return sentence("{} is down", named(ends.low));
    if (!is_running(ends.high)) return sentence("{} is down", named(ends.high));
    return obstacles_.describe(edge, ends);
}

bool Engine::is_crossing(Connections::EdgeIndex edge) const {
    const Edge ends = connections_.ends_of(edge);
    return obstacles_.may_cross(ends) && !connections_.is_removed(edge) && is_running(ends.low) &&
           is_running(ends.high) && !obstacles_.is_refused(edge);
}

/// Connects the ends of one of the graph's links, unless something prevents it.
void Engine::connect_if_possible(Connections::EdgeIndex edge) {
    if (has_discovery() || (!is_usable(edge) && !is_crossing(edge)) ||
        obstacles_.is_resting(edge) || !connections_.is_idle(edge)) {
        return;
    }
    const auto ends = connections_.open(edge);
    listener_.connection_changed(ends[0].who, ends[1].who, true);
    for (std::size_t side = 0; side < ends.size(); ++side) {
        const auto [who, peer] = ends[side];
        schedule<ConnectionChange>(timeline_.now(), EventKind::connection, who, ends[1 - side].who,
                                   PeerConnected{.peer = peer, .outbound = side == 0},
                                   machines_[who].incarnation);
    }
}

/// Ends a link's connection, if it has one; both ends learn of it at once. With discovery, the link
/// is removed, too, if the pair has no other connection.
void Engine::disconnect(Connections::EdgeIndex edge) {
    note_closing(edge);
    for (const auto& [who, peer] : connections_.close(edge)) {
        if (!is_running(who)) continue;
        schedule<ConnectionChange>(timeline_.now(), EventKind::connection, who, who,
                                   PeerDisconnected{peer}, machines_[who].incarnation);
    }
    remove_idle_links(connections_.ends_of(edge));
}

/// Tells the listener of the end of a connection, before the first of its two ends is closed.
void Engine::note_closing(Connections::EdgeIndex edge) {
    const Edge ends = connections_.ends_of(edge);
    if (connections_.is_open(edge, ends.low) && connections_.is_open(edge, ends.high))
        listener_.connection_changed(ends.low, ends.high, false);
}

/// Closes one end of a connection at the participant's wish. The other end learns of it after what
/// was sent before.
void Engine::drop_peer(Connections::End end, Misconduct why, Time leave) {
    const Connections::EdgeIndex edge = connections_.edge(end);
    note_closing(edge);
    const auto arrival = connections_.send(end, leave, 0);
    connections_.close_end(end);
    if (has_discovery()) {
        // The participants themselves decide whom they dial again.
        remove_idle_links(connections_.ends_of(edge));
    } else if (may_be_innocent(why)) {
        obstacles_.rest(edge);
        schedule<LinkRetry>(timeline_.now() + reconnect_after, EventKind::reconnect,
                            timeline_.world(), timeline_.world(), edge);
    } else {
        obstacles_.refuse(edge, connections_.ends_of(edge).low == end.who ? 0 : 1, why);
        ++links_lost_;
    }
    const ParticipantId other = arrival.end.who;
    if (!is_running(other)) return;
    // Messages may arrive at the same moment, and by their kind they would come after this.
    schedule<ConnectionChange>(arrival.at + microseconds(1), EventKind::connection, other, end.who,
                               PeerDisconnected{arrival.end.peer}, machines_[other].incarnation,
                               true);
}

}  // namespace bezant::sim
