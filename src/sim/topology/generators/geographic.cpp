// SPDX-License-Identifier: Apache-2.0
#include "sim/topology/generators/geographic.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "core/base/check.hpp"
#include "core/base/wide.hpp"
#include "sim/topology/connectivity.hpp"
#include "sim/topology/generators/edge_set.hpp"
#include "sim/topology/generators/generator_limits.hpp"

namespace bezant::sim {

namespace {

constexpr std::uint32_t millionths = 1'000'000;

/// The first participants are pools.
std::size_t pools_among(std::size_t participants, const RegionModel& model) {
    return std::min(participants, model.pools.regions.size());
}

std::uint32_t draw_outbound_links(const RegionModel& model, Random& random) {
    const auto drawn_ppm = static_cast<std::uint32_t>(random.below(millionths));
    const auto& cdf = model.outbound_links_cdf_ppm;
    return static_cast<std::uint32_t>(std::ranges::upper_bound(cdf, drawn_ppm) - cdf.begin()) + 1;
}

std::uint64_t expected_links(std::uint32_t participants, const RegionModel& model) {
    std::uint64_t mean_ppm = millionths;
    for (const std::uint32_t chance_ppm : model.outbound_links_cdf_ppm) {
        mean_ppm += millionths - chance_ppm;
    }
    const std::uint64_t of_pools = std::uint64_t{model.pools.links} * model.pools.regions.size();
    return participants * mean_ppm / millionths + of_pools;
}

/// Draws a region, in proportion to the shares of participants.
std::uint32_t draw_region(const RegionModel& model, Random& random) {
    auto drawn_ppm = static_cast<std::uint32_t>(random.below(millionths));
    std::uint32_t region = 0;
    while (drawn_ppm >= model.regions[region].share_ppm) {
        drawn_ppm -= model.regions[region].share_ppm;
        ++region;
        CHECK(region < model.regions.size(), "the shares of all regions are one million");
    }
    return region;
}

/// Opens links between participants, each pair once.
class LinkDrawing {
public:
    explicit LinkDrawing(std::uint32_t participants) : degrees_(participants) {}

    void link(NodeIndex one, NodeIndex other) {
        if (one == other || !present_.insert(edge_of(one, other))) return;
        edges_.push_back(edge_of(one, other));
        ++degrees_[one];
        ++degrees_[other];
    }

    /// Links a participant to random others until it has this many links, or is linked to all.
    void link_until(NodeIndex node, std::uint64_t degree, Random& random) {
        const std::uint64_t most = std::min<std::uint64_t>(degree, degrees_.size() - 1);
        while (degrees_[node] < most)
            link(node, static_cast<NodeIndex>(random.below(degrees_.size())));
    }

    [[nodiscard]] std::uint32_t degree(NodeIndex node) const { return degrees_[node]; }
    [[nodiscard]] std::vector<Edge> take() { return std::move(edges_); }

private:
    std::vector<Edge> edges_;
    std::vector<std::uint32_t> degrees_;
    EdgeSet present_;
};

/// Pools first, then each other participant in turn opens its links.
std::vector<Edge> draw_links(std::uint32_t participants, const RegionModel& model, Random& random) {
    LinkDrawing drawing{participants};
    const auto pools = static_cast<NodeIndex>(pools_among(participants, model));
    for (NodeIndex one = 0; one < pools; ++one)
        for (NodeIndex other = 0; other < one; ++other) drawing.link(one, other);
    for (NodeIndex pool = 0; pool < pools; ++pool)
        drawing.link_until(pool, model.pools.links, random);
    for (NodeIndex node = pools; node < participants; ++node) {
        const std::uint64_t wanted = draw_outbound_links(model, random);
        drawing.link_until(node, drawing.degree(node) + wanted, random);
    }
    return drawing.take();
}

/// Bandwidths of one participant in each region, where they do not differ.
std::vector<ParticipantBandwidth> same_bandwidths(const RegionModel& model,
                                                  std::span<const std::uint32_t> regions) {
    std::vector<ParticipantBandwidth> bandwidths;
    for (const std::uint32_t region : regions) {
        bandwidths.push_back({.upload_bps = model.regions[region].upload_bps,
                              .download_bps = model.regions[region].download_bps});
    }
    return bandwidths;
}

std::vector<LinkTraits> traits_of(const std::vector<Edge>& edges, const RegionModel& model,
                                  const Topology& topology) {
    const std::vector<ParticipantBandwidth> bandwidths =
        topology.bandwidths.empty() ? same_bandwidths(model, topology.regions)
                                    : topology.bandwidths;
    std::vector<LinkTraits> traits;
    traits.reserve(edges.size());
    for (const Edge& edge : edges) {
        const ParticipantBandwidth& low = bandwidths[edge.low];
        const ParticipantBandwidth& high = bandwidths[edge.high];
        traits.push_back(
            {.latency = model.latency(topology.regions[edge.low], topology.regions[edge.high]),
             .bandwidth =
                 LinkBandwidth{.from_low_bps = std::min(low.upload_bps, high.download_bps),
                               .from_high_bps = std::min(high.upload_bps, low.download_bps)}});
    }
    return traits;
}

/// Draws a value by linear interpolation between evenly spaced quantiles.
std::uint64_t draw_between(std::span<const std::uint64_t> quantiles, Random& random) {
    const std::uint64_t drawn = random.below((quantiles.size() - 1) * std::uint64_t{millionths});
    const auto index = static_cast<std::size_t>(drawn / millionths);
    const std::uint64_t low = quantiles[index];
    const std::uint64_t high = quantiles[index + 1];
    return low + static_cast<std::uint64_t>(Wide{high - low} * (drawn % millionths) / millionths);
}

}  // namespace

std::vector<ParticipantBandwidth> draw_bandwidths(const RegionModel& model,
                                                  std::span<const std::uint32_t> regions,
                                                  Random random) {
    const bool vary = std::ranges::any_of(model.regions, [](const Region& region) {
        return !region.upload_quantiles_bps.empty() || !region.download_quantiles_bps.empty();
    });
    if (!vary && model.pools.regions.empty()) return {};
    std::vector<ParticipantBandwidth> bandwidths = same_bandwidths(model, regions);
    for (std::size_t who = 0; who < regions.size(); ++who) {
        const Region& region = model.regions[regions[who]];
        if (!region.upload_quantiles_bps.empty())
            bandwidths[who].upload_bps = draw_between(region.upload_quantiles_bps, random);
        if (!region.download_quantiles_bps.empty())
            bandwidths[who].download_bps = draw_between(region.download_quantiles_bps, random);
    }
    const std::uint64_t of_pools = model.pools.bandwidth_bps;
    for (std::size_t who = 0; who < pools_among(bandwidths.size(), model); ++who)
        bandwidths[who] = {.upload_bps = of_pools, .download_bps = of_pools};
    return bandwidths;
}

std::vector<std::uint32_t> draw_regions(std::uint32_t participants, const RegionModel& model,
                                        Random& random) {
    std::vector<std::uint32_t> regions(participants);
    for (std::uint32_t& region : regions) region = draw_region(model, random);
    const std::span pools{model.pools.regions};
    std::ranges::copy(pools.first(pools_among(participants, model)), regions.begin());
    return regions;
}

Result<Topology, TopologyError> geographic(std::uint32_t participants, const RegionModel& model,
                                           Random& random) {
    if (auto checked =
            check_limits(participants, 1, with_margin(expected_links(participants, model)));
        !checked) {
        return unexpected(checked.error());
    }
    Topology topology;
    topology.regions = draw_regions(participants, model, random);
    topology.bandwidths = draw_bandwidths(model, topology.regions, random.stream("bandwidth"));
    for (int draw = 0; draw < draws_max; ++draw) {
        auto edges = draw_links(participants, model, random);
        auto traits = traits_of(edges, model, topology);
        topology.graph = Graph{participants, std::move(edges), std::move(traits)};
        if (check_connected(topology.graph)) return topology;
    }
    return unexpected(TopologyError{
        TopologyErrorKind::disconnected, 0,
        fmt::format("no connected network of {} participants came out of {} draws; use a model "
                    "with more outbound links",
                    participants, draws_max)});
}

}  // namespace bezant::sim
