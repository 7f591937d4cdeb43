// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "core/base/time.hpp"

namespace bezant::sim {

/// The number of a participant in a network. Numbers start at 0 and have no gaps.
using NodeIndex = std::uint32_t;

constexpr std::uint32_t participants_max = 1'000'000;
/// With 16 bytes for each edge, and 40 more where edges have traits, a graph stays below a
/// gigabyte.
constexpr std::size_t edges_max = 16'000'000;

/// An undirected edge, its lower end first.
struct Edge {
    NodeIndex low = 0;
    NodeIndex high = 0;

    friend constexpr auto operator<=>(const Edge&, const Edge&) = default;
};

/// Returns the edge between two participants, given in any order.
constexpr Edge edge_of(NodeIndex one, NodeIndex other) {
    return one < other ? Edge{one, other} : Edge{other, one};
}

/// The bandwidth of a link in each direction, in bits a second.
struct LinkBandwidth {
    std::uint64_t from_low_bps = 0;  ///< from its end with the lower number
    std::uint64_t from_high_bps = 0;

    friend constexpr bool operator==(const LinkBandwidth&, const LinkBandwidth&) = default;
};

/// Returns the same bandwidth for both directions.
constexpr LinkBandwidth both_ways(std::uint64_t bps) { return {bps, bps}; }

/// What is known of one link. Where a trait is missing, the user of the graph chooses it.
struct LinkTraits {
    std::optional<Duration> latency;  ///< mean, one way
    std::optional<LinkBandwidth> bandwidth;

    friend constexpr bool operator==(const LinkTraits&, const LinkTraits&) = default;
};

/// Returns the traits as seen from the other end.
constexpr LinkTraits turned(LinkTraits traits) {
    if (traits.bandwidth)
        traits.bandwidth = {traits.bandwidth->from_high_bps, traits.bandwidth->from_low_bps};
    return traits;
}

/// A simple undirected graph of the participants 0 to n-1. It never changes, so threads may share
/// it.
class Graph {
public:
    Graph() = default;

    /// Takes edges in any order. Each edge must occur once, and must join two different
    /// participants of the graph; the caller checks its input before. `traits` is empty, or has an
    /// entry for each edge. Takes O(edges log edges).
    Graph(std::uint32_t node_count, std::vector<Edge> edges, std::vector<LinkTraits> traits = {});

    [[nodiscard]] std::uint32_t node_count() const {
        return static_cast<std::uint32_t>(offsets_.size() - 1);
    }

    /// Returns all edges in ascending order.
    [[nodiscard]] std::span<const Edge> edges() const { return edges_; }

    /// Returns the neighbours of a participant in ascending order.
    [[nodiscard]] std::span<const NodeIndex> neighbours(NodeIndex node) const;

    [[nodiscard]] std::size_t degree(NodeIndex node) const { return neighbours(node).size(); }

    /// Returns the index of an edge in edges(), or nothing if there is no such edge. Takes O(log
    /// edges).
    [[nodiscard]] std::optional<std::size_t> find(Edge edge) const;

    [[nodiscard]] bool has_edge(NodeIndex one, NodeIndex other) const {
        return find(edge_of(one, other)).has_value();
    }

    /// Tells whether the edges have traits.
    [[nodiscard]] bool has_traits() const { return !traits_.empty(); }

    /// Returns the traits of edges()[edge_index].
    [[nodiscard]] LinkTraits traits(std::size_t edge_index) const;

    friend bool operator==(const Graph&, const Graph&) = default;

private:
    void sort_edges(std::vector<Edge> edges, std::vector<LinkTraits> traits);
    void check_edges() const;
    void link_neighbours();

    std::vector<Edge> edges_;
    std::vector<LinkTraits> traits_;          // in the order of edges_, or empty
    std::vector<std::size_t> offsets_ = {0};  // where each node's neighbours begin, and the end
    std::vector<NodeIndex> neighbours_;
};

}  // namespace bezant::sim
