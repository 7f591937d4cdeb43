// SPDX-License-Identifier: Apache-2.0
#include "class/room/wiring.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <numeric>

#include "core/base/check.hpp"
#include "sim/scenario_file.hpp"
#include "sim/topology/topology.hpp"
#include "sim/topology/topology_text.hpp"

namespace bezant::web {

namespace {

constexpr Seat branches = 3;
constexpr Seat seats_of_run = 10;
constexpr Seat named_seats_max = 50;

/// Even seats are one tree, and odd seats another. Seats 0 and 1 join the two.
Seat parent_of(Seat seat) { return seat == 1 ? 0 : (seat / 2 - 1) / branches * 2 + seat % 2; }

/// Gives each leaf below this seat a row, and each other seat the middle of its children.
void place_half(const sim::Graph& graph, Seat seat, double x, double& rows,
                std::vector<report::NetworkPosition>& places) {
    const double first_row = rows;
    for (const Seat child : graph.neighbours(seat))
        if (child > seat && child != 1)
            place_half(graph, child, x + (x < 0 ? -1 : 1), rows, places);
    // Every other leaf is further out, which leaves room for names.
    const bool is_leaf = rows == first_row;
    if (is_leaf && static_cast<int>(rows) % 2 == 1) x += x < 0 ? -0.8 : 0.8;
    if (is_leaf) ++rows;
    places[seat] = {.x = x, .y = (first_row + rows) / 2};
}

/// Which students are connected with each other: a union-find structure.
class Groups {
public:
    explicit Groups(std::size_t size) : leaders_(size) {
        std::iota(leaders_.begin(), leaders_.end(), 0);
    }
    Seat leader_of(Seat seat) {
        while (leaders_[seat] != seat) seat = leaders_[seat] = leaders_[leaders_[seat]];
        return seat;
    }
    /// Returns false if they were connected already.
    bool join(Seat one, Seat other) {
        const Seat first = leader_of(one);
        const Seat second = leader_of(other);
        leaders_[first] = second;
        return first != second;
    }

private:
    std::vector<Seat> leaders_;
};

void link_side(const sim::Graph& graph, const std::vector<bool>& is_in,
               std::set<sim::Edge>& links) {
    Groups groups{graph.node_count()};
    for (const sim::Edge edge : graph.edges()) {
        if (is_in[edge.low] != is_in[edge.high]) continue;
        groups.join(edge.low, edge.high);
        if (is_in[edge.low]) links.insert(edge);
    }
    // Links the neighbours of each group of absent students in a row.
    std::vector<std::optional<Seat>> last_at_gap(graph.node_count());
    for (const sim::Edge edge : graph.edges()) {
        if (is_in[edge.low] == is_in[edge.high]) continue;
        const Seat inside = is_in[edge.low] ? edge.low : edge.high;
        auto& last = last_at_gap[groups.leader_of(is_in[edge.low] ? edge.high : edge.low)];
        if (last && groups.join(*last, inside)) links.insert(sim::edge_of(*last, inside));
        last = inside;
    }
}

}  // namespace

sim::Graph class_graph(Seat first, Seat all) {
    std::vector<sim::Edge> edges;
    Seat next = 1;
    if (first == seats_of_run) {
        const auto ten =
            sim::topology_from_text(sim::built_in_file("ten_participants.edges").value_or(""));
        CHECK(ten, "the network of ./run is built in");
        edges.assign(ten->graph.edges().begin(), ten->graph.edges().end());
        next = first;
    }
    for (; next < all; ++next) edges.push_back(sim::edge_of(parent_of(next), next));
    return {all, std::move(edges)};
}

std::vector<report::NetworkPosition> class_positions(const sim::Graph& graph, Seat first) {
    const Seat all = graph.node_count();
    if (first == seats_of_run || all > named_seats_max) return report::network_positions(graph);
    std::vector<report::NetworkPosition> places(all);
    std::array<double, 2> rows{};
    for (const Seat root : {0U, 1U})
        place_half(graph, root, root == 0 ? -0.5 : 0.5, rows.at(root), places);
    double width = 0;
    for (const auto& place : places) width = std::max(width, 2 * std::abs(place.x));
    for (Seat seat = 0; seat < all; ++seat)
        places[seat] = {.x = 0.5 + places[seat].x / width, .y = places[seat].y / rows.at(seat % 2)};
    return places;
}

std::set<sim::Edge> live_links(const sim::Graph& graph,
                               std::span<const std::optional<bool>> sides) {
    std::set<sim::Edge> links;
    for (const bool side : {false, true}) {
        std::vector<bool> is_in;
        for (const auto& each : sides) is_in.push_back(each == side);
        link_side(graph, is_in, links);
    }
    return links;
}

sim::Graph without_cuts(const sim::Graph& tree, const std::set<sim::Edge>& cuts) {
    std::vector<sim::Edge> edges(tree.edges().begin(), tree.edges().end());
    for (const sim::Edge cut : cuts) {
        std::vector<Seat> order = nearest_to(cut.low, tree);
        order.insert(order.begin(), cut.low);
        const auto last = std::ranges::find_first_of(order, tree.neighbours(cut.high));
        if (last != order.end()) std::erase(edges, sim::edge_of(*last, cut.high));
    }
    return {tree.node_count(), std::move(edges)};
}

std::vector<Seat> nearest_to(Seat start, const sim::Graph& links) {
    std::vector<Seat> reached{start};
    std::vector<bool> is_reached(links.node_count());
    is_reached[start] = true;
    for (std::size_t next = 0; next < reached.size(); ++next) {
        for (const Seat neighbour : links.neighbours(reached[next])) {
            if (!is_reached[neighbour]) reached.push_back(neighbour);
            is_reached[neighbour] = true;
        }
    }
    reached.erase(reached.begin());
    return reached;
}

}  // namespace bezant::web
