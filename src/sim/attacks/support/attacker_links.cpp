// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/support/attacker_links.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "core/base/random.hpp"
#include "sim/topology/connectivity.hpp"

namespace bezant::sim {

namespace {

/// The links of a network, with their traits.
struct Links {
    std::vector<Edge> edges;
    std::vector<LinkTraits> traits;

    void add(Edge edge, const LinkTraits& of_edge) {
        edges.push_back(edge);
        traits.push_back(of_edge);
    }
};

Links links_without(const Graph& graph, NodeIndex who) {
    Links links;
    for (std::size_t i = 0; i < graph.edges().size(); ++i) {
        const Edge edge = graph.edges()[i];
        if (edge.low != who && edge.high != who) links.add(edge, graph.traits(i));
    }
    return links;
}

/// Returns all others in random order, but first one member of each part of their network.
std::vector<NodeIndex> in_random_order(const Graph& others, NodeIndex attacker, Random random) {
    std::vector<NodeIndex> first;
    std::vector<NodeIndex> rest;
    for (std::vector<NodeIndex>& part : components(others)) {
        if (part.front() == attacker) continue;
        std::swap(part.front(), random.pick(part));
        first.push_back(part.front());
        rest.insert(rest.end(), part.begin() + 1, part.end());
    }
    random.shuffle(rest);
    first.insert(first.end(), rest.begin(), rest.end());
    return first;
}

void link_one_attacker(NodeIndex attacker, PartsPerMillion connections, const Random& random,
                       Graph& graph) {
    Links links = links_without(graph, attacker);
    const Graph others{graph.node_count(), links.edges};
    const std::vector<NodeIndex> peers = in_random_order(others, attacker, random);
    const std::size_t parts = components(others).size() - 1;
    const std::uint64_t wanted =
        (std::uint64_t{connections} * peers.size() + one_million / 2) / one_million;
    for (std::size_t i = 0; i < std::max<std::uint64_t>(wanted, parts); ++i) {
        const Edge edge = edge_of(attacker, peers[i]);
        const auto before = graph.find(edge);
        links.add(edge, before ? graph.traits(*before) : LinkTraits{});
    }
    if (!graph.has_traits()) links.traits.clear();
    graph = Graph{graph.node_count(), std::move(links.edges), std::move(links.traits)};
}

}  // namespace

void link_attacker(const Scenario& scenario, Graph& graph) {
    if (!scenario.attack.connections || scenario.attack.has_its_links) return;
    const Random random = Random{scenario.seed}.stream("attacker's links");
    for (const std::uint32_t who : attackers_of(scenario.attack)) {
        link_one_attacker(who, *scenario.attack.connections,
                          who == scenario.attack.attacker ? random : random.stream("further", who),
                          graph);
    }
}

}  // namespace bezant::sim
