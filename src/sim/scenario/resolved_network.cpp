// SPDX-License-Identifier: Apache-2.0
#include "sim/scenario/resolved_network.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "sim/attacks/support/attacker_links.hpp"
#include "sim/results/wording.hpp"
#include "sim/scenario_file.hpp"
#include "sim/topology/generators/geographic.hpp"

namespace bezant::sim {

namespace {

bool is_geographic(const Scenario& scenario) { return scenario.topology.generator == "geographic"; }

bool has_attackers_links(const Scenario& scenario) {
    return scenario.attack.kind != AttackKind::none && scenario.attack.connections;
}

/// Gives each link its values, and counts where one source overrides another.
class LinkResolver {
public:
    LinkResolver(const Topology& network, const RegionModel& model, const Scenario& scenario,
                 RegionalValues regional)
        : network_(network), model_(model), scenario_(scenario), regional_(regional) {}

    Graph graph() {
        const std::span<const Edge> edges = network_.graph.edges();
        std::vector<LinkTraits> traits;
        traits.reserve(edges.size());
        for (const auto [low, high] : edges) {
            LinkTraits& link = traits.emplace_back(own_traits(network_, traits.size(), scenario_));
            if (!link.latency && regional_.latency)
                link.latency = model_.latency(network_.regions[low], network_.regions[high]);
            const LinkBandwidth own =
                link.bandwidth.value_or(both_ways(scenario_.link.bandwidth_bps));
            const LinkBandwidth both{bandwidth(low, high, own.from_low_bps),
                                     bandwidth(high, low, own.from_high_bps)};
            if (both.from_low_bps > 0) link.bandwidth = both;
        }
        return {network_.graph.node_count(), {edges.begin(), edges.end()}, std::move(traits)};
    }

    void add_notes(std::vector<TopologyNote>& notes) const {
        const std::size_t all = 2 * network_.graph.edges().size();
        if (slowed_ > 0) {
            notes.push_back(
                {0, fmt::format(
                        "the nodes' upload_bps and download_bps lower the links' bandwidth_bps or "
                        "bandwidth_back_bps, or link.bandwidth_bps, in {} of {} directions",
                        slowed_, all)});
        }
        if (unused_ > 0) {
            notes.push_back(
                {0, fmt::format("the links' bandwidth is below the nodes' upload_bps and "
                                "download_bps in {} of {} directions, and the lowest counts",
                                unused_, all)});
        }
    }

private:
    /// `own` is that of the link or of the key; 0 if neither has one.
    std::uint64_t bandwidth(NodeIndex from, NodeIndex to, std::uint64_t own) {
        if (network_.bandwidths.empty()) {
            if (own > 0 || !regional_.bandwidth) return own;
            return bandwidth_between(model_.regions[network_.regions[from]],
                                     model_.regions[network_.regions[to]]);
        }
        const std::uint64_t ends =
            std::min(network_.bandwidths[from].upload_bps, network_.bandwidths[to].download_bps);
        if (own == 0) return ends;
        if (own != ends) ++(own > ends ? slowed_ : unused_);
        return std::min(own, ends);
    }

    const Topology& network_;
    const RegionModel& model_;
    const Scenario& scenario_;
    RegionalValues regional_;
    std::size_t slowed_ = 0;
    std::size_t unused_ = 0;
};

/// Notes the links of a file whose latencies are not those of their ends' regions.
void note_overridden_regions(Topology& network, const RegionModel& model,
                             const Scenario& scenario) {
    std::size_t others = 0;
    for (std::size_t i = 0; i < network.graph.edges().size(); ++i) {
        const std::uint32_t one = network.regions[network.graph.edges()[i].low];
        const std::uint32_t other = network.regions[network.graph.edges()[i].high];
        if (std::max(one, other) >= model.regions.size() ||
            network.graph.traits(i).latency != model.latency(one, other))
            ++others;
    }
    if (others == 0) return;
    network.notes.push_back(
        {0, fmt::format("{} of {} keep another latency than {} gives for the nodes' region_number",
                        others, counted(network.graph.edges().size(), "link"),
                        scenario.topology.regions)});
}

}  // namespace

RegionalValues regional_values(const Topology& given, const Scenario& scenario) {
    const auto is_set = [&](std::string_view key) { return is_key_set(scenario, key); };
    const RegionalValues open{.latency = !is_set("link.latency") && !is_set("link.latency_min") &&
                                         !is_set("link.latency_max"),
                              .bandwidth = !is_set("link.bandwidth_bps") &&
                                           (given.bandwidths.empty() || is_geographic(scenario))};
    const bool is_bare = open.latency && open.bandwidth && !given.graph.has_traits();
    return !given.regions.empty() || (is_bare && scenario.model == Model::relay) ? open
                                                                                 : RegionalValues{};
}

LinkTraits own_traits(const Topology& given, std::size_t edge, const Scenario& scenario) {
    return is_geographic(scenario) ? LinkTraits{} : given.graph.traits(edge);
}

bool needs_regions(const Topology& given, const Scenario& scenario) {
    const auto [latency, bandwidth] = regional_values(given, scenario);
    for (std::size_t i = 0; (latency || bandwidth) && i < given.graph.edges().size(); ++i) {
        const LinkTraits own = own_traits(given, i, scenario);
        if (has_attackers_links(scenario) || (latency && !own.latency) ||
            (bandwidth && !own.bandwidth))
            return true;
    }
    return false;
}

Topology resolved_network(Topology given, const RegionModel& model, const Scenario& scenario) {
    const RegionalValues regional = regional_values(given, scenario);
    const bool has_own_regions = !given.regions.empty() && !is_geographic(scenario);
    const bool is_as_generated = is_geographic(scenario) && given.graph.has_traits() &&
                                 regional.latency && regional.bandwidth;
    if (is_as_generated && !has_attackers_links(scenario)) return given;
    if (is_geographic(scenario) && !regional.bandwidth) given.bandwidths.clear();
    if (given.regions.empty() && regional.latency) {
        const Random random = Random{scenario.seed}.stream("relay");
        Random places = random.stream("region");
        given.regions = draw_regions(given.graph.node_count(), model, places);
        given.bandwidths = draw_bandwidths(model, given.regions, random.stream("bandwidth"));
    }
    if (has_attackers_links(scenario)) link_attacker(scenario, given.graph);
    if (given.regions.empty() && given.bandwidths.empty()) return given;
    LinkResolver links{given, model, scenario, regional};
    given.graph = links.graph();
    links.add_notes(given.notes);
    if (has_own_regions) note_overridden_regions(given, model, scenario);
    return given;
}

}  // namespace bezant::sim
