// SPDX-License-Identifier: Apache-2.0
#include "study/report/drawing/network_shape.hpp"

#include <algorithm>
#include <cmath>
#include <numbers>
#include <utility>

#include "sim/topology/graph_distance.hpp"
#include "study/report/drawing/chain_drawing.hpp"
#include "study/report/drawing/network_drawing.hpp"
#include "study/report/drawing/spanning_tree.hpp"
#include "study/report/drawing/tree_drawing.hpp"

namespace bezant::report {

namespace {

using sim::Graph;
using sim::NodeIndex;
using Names = std::span<const std::string>;

/// Maximum number of links for each participant that a tree may lack. A reader could not follow
/// more.
constexpr std::size_t other_links_per_participant_max = 2;

constexpr std::size_t picture_columns = 100;

std::optional<LineCanvas> draw_spanning_tree(const SpanningTree& tree, Names names,
                                             std::size_t columns) {
    for (const TreeShape shape :
         {TreeShape::both_sides, TreeShape::one_side, TreeShape::downwards}) {
        if (auto drawing = draw_tree(tree, names, shape, columns)) return drawing;
    }
    return std::nullopt;
}

/// The participant that has most links; of equals, the one with the lowest number.
NodeIndex best_connected(const Graph& graph) {
    NodeIndex best = 0;
    for (NodeIndex node = 1; node < graph.node_count(); ++node)
        if (graph.degree(node) > graph.degree(best)) best = node;
    return best;
}

std::vector<NetworkPosition> positions_in(const LineCanvas& canvas, std::size_t participants) {
    const auto labels = canvas.positions();
    const auto [left, right] = std::ranges::minmax(labels, {}, &LineCanvas::Position::column);
    const auto [top, bottom] = std::ranges::minmax(labels, {}, &LineCanvas::Position::row);
    const auto share = [](std::size_t value, std::size_t from, std::size_t to) {
        return from == to ? 0.5
                          : static_cast<double>(value - from) / static_cast<double>(to - from);
    };
    std::vector<NetworkPosition> positions(participants);
    for (const LineCanvas::Position& label : labels)
        positions[label.number] = {.x = share(label.column, left.column, right.column),
                                   .y = share(label.row, top.row, bottom.row)};
    return positions;
}

/// Puts a tree into rings around its root. Each participant has a sector of the circle that is in
/// proportion to the participants behind it.
class Rings {
public:
    explicit Rings(const SpanningTree& tree) : tree_(tree), positions_(tree.children.size()) {
        order_by_distance();
        const auto participants = static_cast<double>(positions_.size());
        std::vector<double> sizes(positions_.size(), 1);  // of the trees below each
        for (std::size_t i = order_.size(); i-- > 1;)
            sizes[parents_[order_[i]]] += sizes[order_[i]];
        std::vector<double> begins(positions_.size(), 0);  // of the sectors, in participants
        for (const NodeIndex node : order_) {
            double begin = begins[node];
            for (const NodeIndex child : tree_.children[node]) {
                begins[child] = begin;
                begin += sizes[child] * sizes[node] / std::max(1.0, sizes[node] - 1);
            }
        }
        for (std::size_t i = 1; i < order_.size(); ++i) {
            const NodeIndex node = order_[i];
            // Rings are as far apart as keeps the participants evenly dense.
            const double radius =
                0.5 * std::sqrt(static_cast<double>(ring_ends_[i]) / participants);
            const double angle =
                2 * std::numbers::pi * (begins[node] + sizes[node] / 2) / participants;
            positions_[node] = {.x = 0.5 + radius * std::cos(angle),
                                .y = 0.5 + radius * std::sin(angle)};
        }
    }

    [[nodiscard]] std::vector<NetworkPosition> take() { return std::move(positions_); }

private:
    void order_by_distance() {
        parents_.resize(positions_.size());
        std::vector<NodeIndex> ring{tree_.root};
        while (!ring.empty()) {
            order_.insert(order_.end(), ring.begin(), ring.end());
            ring_ends_.resize(order_.size(), order_.size());
            std::vector<NodeIndex> next;
            for (const NodeIndex node : ring) {
                for (const NodeIndex child : tree_.children[node]) {
                    parents_[child] = node;
                    next.push_back(child);
                }
            }
            ring = std::move(next);
        }
    }

    const SpanningTree& tree_;
    std::vector<NetworkPosition> positions_;
    std::vector<NodeIndex> order_;  ///< by distance from the root
    std::vector<std::size_t>
        ring_ends_;  ///< by position in `order_`: how many are as near or nearer
    std::vector<NodeIndex> parents_;
};

}  // namespace

std::optional<NetworkShape> network_shape(const Graph& graph, Names names, std::size_t columns) {
    if (auto line = draw_line(graph, names, columns)) return NetworkShape{*std::move(line), {}};
    if (auto ring = draw_ring(graph, names, columns)) return NetworkShape{*std::move(ring), {}};
    const auto root = center(graph);
    if (!root) return std::nullopt;
    SpanningTree tree = spanning_tree(graph, *root);
    if (tree.other_links.size() > other_links_per_participant_max * graph.node_count())
        return std::nullopt;
    auto drawing = draw_spanning_tree(tree, names, columns);
    if (!drawing) return std::nullopt;
    return NetworkShape{*std::move(drawing), std::move(tree.other_links)};
}

std::vector<NetworkPosition> network_positions(const Graph& graph) {
    if (graph.node_count() <= drawn_participants_max) {
        const std::vector<std::string> names(graph.node_count(), "(1234567)");
        if (const auto shape = network_shape(graph, names, picture_columns))
            return positions_in(shape->canvas, graph.node_count());
    }
    return Rings{spanning_tree(graph, best_connected(graph))}.take();
}

}  // namespace bezant::report
