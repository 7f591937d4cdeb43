// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <vector>

#include "core/base/fixed_point.hpp"
#include "core/base/wide.hpp"
#include "sim/topology/connectivity.hpp"
#include "sim/topology/generators/generator_limits.hpp"
#include "sim/topology/generators/generators.hpp"

namespace bezant::sim {

namespace {

constexpr double two_to_32 = 4294967296.0;
/// With so many components, the chance that another draw is connected is of the order of e^-100, so
/// no further draw is made.
constexpr std::size_t hopeless_parts = 100;

/// Returns -ln(1 - p) to about nine digits, for 0 < p < 1. A series computes it for small p, where
/// a logarithm would lose digits. Only basic operations are used, so every machine gets the same
/// result.
double negative_log_of_absence(Probability probability) {
    constexpr std::uint32_t series_below = 4'000'000;  // 0.004: terms shrink 250-fold
    if (probability.billionths < series_below) {
        const double p = probability.billionths / 1e9;
        return p * (1 + p * (1.0 / 2 + p * (1.0 / 3 + p * (1.0 / 4 + p / 5))));
    }
    const Wide absence =
        (Wide{Probability::one - probability.billionths} << 64U) / Probability::one;
    const auto bits = static_cast<std::uint64_t>(absence - 1);
    return static_cast<double>(negative_log_q32(bits)) / two_to_32;
}

/// Visits the pairs in the order (1,0), (2,0), (2,1), (3,0), ... and links each with the same
/// probability. The number of pairs skipped between two links follows the geometric law, so it is
/// drawn directly.
std::vector<Edge> draw_pairs(std::uint32_t participants, Probability probability, Random& random) {
    std::vector<Edge> edges;
    const double rate = negative_log_of_absence(probability);
    std::uint64_t high = 1;
    std::uint64_t low = 0;
    while (true) {
        low += static_cast<std::uint64_t>(static_cast<double>(random.exponential_q32()) /
                                          two_to_32 / rate);
        while (high < participants && low >= high) {
            low -= high;
            ++high;
        }
        if (high >= participants) return edges;
        edges.push_back({static_cast<NodeIndex>(low), static_cast<NodeIndex>(high)});
        ++low;
    }
}

/// Returns ln(n) + 3, rounded up. With so many links on average, about one network in twenty has a
/// participant without a link (Erdos and Renyi 1960).
std::uint32_t sufficient_mean_degree(std::uint32_t participants) {
    const std::uint64_t log_q32 = negative_log_q32(0) - negative_log_q32(participants - 1);
    return static_cast<std::uint32_t>(log_q32 >> 32U) + 4;
}

TopologyError too_sparse(const Graph& last, int draws, Probability probability) {
    const std::uint32_t participants = last.node_count();
    return {TopologyErrorKind::disconnected, 0,
            fmt::format("pairs linked with probability {} gave no connected network of {} "
                        "participants in {} draw{}; use erdos-renyi:degree={} or more (in the last "
                        "draw, the network is in {} parts that cannot reach each other)",
                        probability.billionths / 1e9, participants, draws, draws == 1 ? "" : "s",
                        std::min(sufficient_mean_degree(participants), participants - 1),
                        components(last).size())};
}

}  // namespace

MadeGraph erdos_renyi(std::uint32_t participants, Probability probability, Random& random) {
    const Wide pairs = Wide{participants} * (participants == 0 ? 0 : participants - 1) / 2;
    const auto links =
        static_cast<std::uint64_t>(pairs * probability.billionths / Probability::one);
    if (auto checked = check_limits(participants, 1, with_margin(links)); !checked) {
        return unexpected(checked.error());
    }
    if (participants == 1 || probability.billionths == Probability::one) {
        return complete(participants);
    }
    if (probability.billionths == 0) {
        return unexpected(too_sparse(Graph{participants, {}}, 0, probability));
    }
    for (int draw = 1;; ++draw) {
        Graph graph{participants, draw_pairs(participants, probability, random)};
        const std::size_t parts = components(graph).size();
        if (parts == 1) return graph;
        if (parts > hopeless_parts || draw == draws_max) {
            return unexpected(too_sparse(graph, draw, probability));
        }
    }
}

}  // namespace bezant::sim
