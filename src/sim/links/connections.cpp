// SPDX-License-Identifier: Apache-2.0
#include "sim/links/connections.hpp"

#include <algorithm>

#include "core/base/check.hpp"

namespace bezant::sim {

Connections::Connections(const Graph& graph, const LinkSettings& settings, const Random& random)
    : settings_(settings),
      random_(random),
      links_of_(graph.node_count()),
      open_(graph.node_count()),
      uploads_(settings.shared_upload ? graph.node_count() : 0) {
    Random latencies = random.stream("latency");
    links_.reserve(graph.edges().size());
    for (std::size_t i = 0; i < graph.edges().size(); ++i)
        add_link(graph.edges()[i], graph.traits(i), latencies);
    for (ParticipantId who = 0; who < graph.node_count(); ++who) {
        randoms_.push_back(random.stream("link", who));
    }
}

Random Connections::random_of(Edge pair) const {
    return random_.stream("latency of pair", std::uint64_t{pair.low} << 32U | pair.high);
}

Connections::EdgeIndex Connections::add_link(Edge ends, const LinkTraits& traits) {
    Random of_pair = random_of(ends);
    return add_link(ends, traits, of_pair);
}

Connections::EdgeIndex Connections::add_link(Edge ends, const LinkTraits& traits, Random& random) {
    const EdgeIndex edge = free_number();
    Link& link = links_[edge] = {};
    link.ends = ends;
    link.qualities = qualities_of(traits, settings_, random);
    for (LinkQuality& quality : link.qualities)
        quality.law = law_of(settings_.latency_law, quality.latency);
    for (const auto& [who, other] : {std::pair{ends.low, ends.high}, {ends.high, ends.low}}) {
        const auto after = links_of(who, other).end() - links_of(who).begin();
        links_of_[who].insert(links_of_[who].begin() + after, edge);
    }
    return edge;
}

Connections::EdgeIndex Connections::free_number() {
    if (free_.empty()) {
        links_.emplace_back();
        return static_cast<EdgeIndex>(links_.size() - 1);
    }
    const EdgeIndex edge = free_.back();
    free_.pop_back();
    return edge;
}

void Connections::remove_links(Edge pair) {
    for (const EdgeIndex edge : links_between(pair)) {
        CHECK(is_idle(edge), "a link that is removed carries no connection");
        links_[edge].is_removed = true;
        free_.push_back(edge);
    }
    for (const auto& [who, other] : {std::pair{pair.low, pair.high}, {pair.high, pair.low}}) {
        const auto gone = links_of(who, other);
        const auto first = links_of_[who].begin() + (gone.begin() - links_of(who).begin());
        links_of_[who].erase(first, first + std::ssize(gone));
    }
}

std::span<const Connections::EdgeIndex> Connections::links_of(ParticipantId who,
                                                              ParticipantId other) const {
    const auto other_end = [&](EdgeIndex edge) {
        const Edge& ends = links_[edge].ends;
        return ends.low == who ? ends.high : ends.low;
    };
    const auto found = std::ranges::equal_range(links_of_[who], other, {}, other_end);
    return {found.begin(), found.end()};
}

std::span<const Connections::EdgeIndex> Connections::links_between(Edge pair) const {
    const bool low_has_less = links_of_[pair.low].size() < links_of_[pair.high].size();
    return low_has_less ? links_of(pair.low, pair.high) : links_of(pair.high, pair.low);
}

Duration Connections::latency_between(Edge pair, const LinkTraits& traits) const {
    Random of_pair = random_of(pair);
    return qualities_of(traits, settings_, of_pair)[0].latency;
}

/// Returns the law for this mean. Links of nearly the same latency share one, since a law takes
/// four kilobytes.
const LatencyLaw* Connections::law_of(LatencyKind kind, Duration mean) {
    if (kind == LatencyKind::fixed) return nullptr;
    const Duration shared = mean_of_law(mean);
    return &laws_.try_emplace(shared.microseconds, kind, shared).first->second;
}

Connections::Ends Connections::open(EdgeIndex edge, ParticipantId dialler) {
    CHECK(is_idle(edge), "a link carries one connection at a time");
    Link& link = links_[edge];
    Ends ends;
    for (std::size_t side = 0; side < ends.size(); ++side) {
        const ParticipantId who = participant(link.ends, side);
        link.peers[side] = open_[who].add(edge);
        ends[side] = {.who = who, .peer = link.peers[side]};
    }
    set_route(ends[0], ends[1], link.qualities[0]);
    set_route(ends[1], ends[0], link.qualities[1]);
    link.used = true;
    link.dialler = dialler;
    return ends;
}

void Connections::set_route(End from, End to, const LinkQuality& quality) {
    OpenConnections::Entry& route = open_[from.who][from.peer];
    route.other = to.who;
    route.peer_of_other = to.peer;
    route.latency = quality.latency;
    route.law = quality.law;
    route.bandwidth_bps = quality.bandwidth_bps;
}

std::vector<Connections::End> Connections::close(EdgeIndex edge) {
    std::vector<End> closed;
    const Link& link = links_[edge];
    for (std::size_t side = 0; link.used && side < link.peers.size(); ++side) {
        const End end{.who = participant(link.ends, side), .peer = link.peers[side]};
        if (!is_open(end)) continue;
        close_end(end);
        closed.push_back(end);
    }
    return closed;
}

void Connections::forget_uploads(ParticipantId who) {
    if (!uploads_.empty()) uploads_[who] = {};
}

void Connections::close_end(End end) { open_[end.who].remove(end.peer); }

bool Connections::is_open(EdgeIndex edge, ParticipantId who) const {
    const Link& link = links_[edge];
    return link.used && is_open({.who = who, .peer = link.peers[who == link.ends.low ? 0 : 1]});
}

bool Connections::is_idle(EdgeIndex edge) const {
    const Edge ends = links_[edge].ends;
    return !is_open(edge, ends.low) && !is_open(edge, ends.high);
}

std::vector<ConnectedPeer> Connections::peers_of(ParticipantId who) const {
    std::vector<ConnectedPeer> peers;
    for (const EdgeIndex edge : links_of(who)) {
        const Link& link = links_[edge];
        if (!is_open(edge, who)) continue;
        peers.push_back({.who = link.ends.low == who ? link.ends.high : link.ends.low,
                         .outbound = link.dialler == who});
    }
    return peers;
}

[[gnu::flatten]] Connections::Arrival Connections::send(End from, Time leave, std::size_t bytes) {
    OpenConnections::Entry& route = open_[from.who][from.peer];
    LinkDirection& direction = route.direction;
    const LinkQuality quality{.latency = route.latency,
                              .law = route.law,
                              .jitter = settings_.jitter,
                              .bandwidth_bps = route.bandwidth_bps,
                              .loss = settings_.loss,
                              .retransmit_after = settings_.retransmit_after};
    Random& random = randoms_[from.who];
    bytes += settings_.overhead_bytes;
    const Time at = uploads_.empty()
                        ? direction.send(leave, bytes, quality, random)
                        : direction.send(uploads_[from.who], leave, bytes, quality, random);
    return {.end = {.who = route.other, .peer = route.peer_of_other}, .at = at};
}

}  // namespace bezant::sim
