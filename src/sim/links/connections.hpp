// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <span>
#include <vector>

#include "core/base/prefetch.hpp"
#include "core/participant/event.hpp"
#include "sim/links/connected_peer.hpp"
#include "sim/links/link.hpp"
#include "sim/links/open_connections.hpp"
#include "sim/observer.hpp"
#include "sim/topology/graph.hpp"

namespace bezant::sim {

/// The links of the world, the connections over them, and the number by which each participant
/// knows each connection (its PeerId). Each participant numbers its connections from 0 on and never
/// uses a number twice.
///
/// A link carries one connection at a time. The two ends of a connection may close at different
/// moments; what is under way to a closed end is lost.
///
/// The memory of removed links and closed connections is used again.
class Connections {
public:
    using EdgeIndex = OpenConnections::EdgeIndex;

    /// Draws a latency for each link that has none in the graph.
    Connections(const Graph& graph, const LinkSettings& settings, const Random& random);

    /// Adds a link between two participants, with the latency that `latency_between` returns. The
    /// link may get the number of a removed one.
    EdgeIndex add_link(Edge ends, const LinkTraits& traits);
    /// Removes all links of a pair. None of them may carry a connection.
    void remove_links(Edge pair);

    /// The links of a participant, ordered by the participant at the other end, and those of a pair
    /// as they were added.
    [[nodiscard]] std::span<const EdgeIndex> links_of(ParticipantId who) const {
        return links_of_[who];
    }
    /// The links of a pair, as they were added. O(log links).
    [[nodiscard]] std::span<const EdgeIndex> links_between(Edge pair) const;
    /// Returns the latency of all links that are added to this pair. It is drawn from a random
    /// stream of the pair's own, so it does not depend on who dials whom first.
    [[nodiscard]] Duration latency_between(Edge pair, const LinkTraits& traits) const;

    /// One end of a connection: a participant, and the number by which it knows the connection.
    struct End {
        ParticipantId who = 0;
        PeerId peer;
    };
    using Ends = std::array<End, 2>;  ///< the lower participant's first

    /// Opens a connection that `dialler`, one of the link's ends, has asked for. Both ends must be
    /// closed.
    Ends open(EdgeIndex edge, ParticipantId dialler);
    /// The same for a link of the topology, where the lower end counts as the dialler.
    Ends open(EdgeIndex edge) { return open(edge, links_[edge].ends.low); }

    /// Closes the connection over a link, if there is one. Returns the ends that were open.
    [[nodiscard]] std::vector<End> close(EdgeIndex edge);

    /// Forgets what a participant still had to send, because it has stopped.
    void forget_uploads(ParticipantId who);

    /// Closes one end of a connection. It must be open.
    void close_end(End end);

    [[nodiscard]] bool is_open(End end) const { return open_[end.who].contains(end.peer); }
    /// Whether this participant's end of the link's connection is open.
    [[nodiscard]] bool is_open(EdgeIndex edge, ParticipantId who) const;
    /// Whether both ends of the link are closed, so that a new connection can be opened.
    [[nodiscard]] bool is_idle(EdgeIndex edge) const;

    /// The peers that a participant has open connections with, ordered by their numbers.
    [[nodiscard]] std::vector<ConnectedPeer> peers_of(ParticipantId who) const;

    struct Arrival {
        End end;  ///< the other end
        Time at;
    };
    /// Sends a message of this size at one end, which must be open. Returns when and where it
    /// arrives.
    Arrival send(End from, Time leave, std::size_t bytes);

    // The two steps to prefetch what a use of `end` needs. The end need not be open.

    /// Prefetches the participant's table of connections.
    void prefetch_table(ParticipantId who) const { prefetch(&open_[who]); }
    /// Prefetches the entry in that table, which must be in the cache.
    void prefetch_entry(End end) const { open_[end.who].prefetch_entry(end.peer); }

    /// The link of a connection; the end must be open.
    [[nodiscard]] EdgeIndex edge(End end) const { return open_[end.who].edge(end.peer); }
    /// All links have numbers below this. Some of these numbers may belong to removed links.
    [[nodiscard]] std::size_t edge_count() const { return links_.size(); }
    [[nodiscard]] std::size_t link_count() const { return links_.size() - free_.size(); }
    [[nodiscard]] bool is_removed(EdgeIndex edge) const { return links_[edge].is_removed; }
    [[nodiscard]] Edge ends_of(EdgeIndex edge) const { return links_[edge].ends; }
    [[nodiscard]] Duration latency(EdgeIndex edge) const {
        return links_[edge].qualities[0].latency;
    }

private:
    struct Link {
        Edge ends;
        std::array<PeerId, 2> peers;           ///< the last connection's number at each end
        std::array<LinkQuality, 2> qualities;  ///< from the lower end, from the higher
        bool used = false;                     ///< whether there has been a connection
        bool is_removed = false;
        ParticipantId dialler = 0;  ///< the end that asked for the last connection
    };

    EdgeIndex add_link(Edge ends, const LinkTraits& traits, Random& random);
    void set_route(End from, End to, const LinkQuality& quality);
    [[nodiscard]] EdgeIndex free_number();
    [[nodiscard]] Random random_of(Edge pair) const;
    [[nodiscard]] std::span<const EdgeIndex> links_of(ParticipantId who, ParticipantId other) const;
    [[nodiscard]] const LatencyLaw* law_of(LatencyKind kind, Duration mean);

    [[nodiscard]] static ParticipantId participant(const Edge& ends, std::size_t side) {
        return side == 0 ? ends.low : ends.high;
    }

    LinkSettings settings_;
    Random random_;
    std::map<std::int64_t, LatencyLaw> laws_;  ///< by mean, in microseconds
    std::vector<Link> links_;
    std::vector<EdgeIndex> free_;                   ///< numbers of removed links
    std::vector<std::vector<EdgeIndex>> links_of_;  ///< by participant
    std::vector<OpenConnections> open_;             ///< by participant
    std::vector<Upload> uploads_;  ///< by participant; empty unless all its links share one upload
    std::vector<Random> randoms_;  ///< by participant, for jitter and loss of what it sends
};

}  // namespace bezant::sim
