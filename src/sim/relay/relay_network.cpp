// SPDX-License-Identifier: Apache-2.0
#include "sim/relay/relay_network.hpp"

#include <algorithm>
#include <array>

#include "core/base/check.hpp"
#include "sim/links/measured_graph.hpp"
#include "sim/scenario_file.hpp"
#include "sim/topology/generators/geographic.hpp"

namespace bezant::sim {

namespace {

/// Whether the scenario gives links a latency or a bandwidth.
bool sets_links(const Scenario& scenario) {
    constexpr std::array keys{"link.latency", "link.latency_min", "link.latency_max",
                              "link.bandwidth_bps"};
    return std::ranges::any_of(keys, [&](const char* key) { return is_key_set(scenario, key); });
}

}  // namespace

bool follows_regions(const Topology& topology, const Scenario& scenario) {
    if (!topology.regions.empty()) return true;
    return !topology.graph.has_traits() && !sets_links(scenario);
}

RelayNetwork::RelayNetwork(const Topology& topology, const RegionModel& regions,
                           const Scenario& scenario)
    : regions_(regions.regions.size()),
      disturbance_{.jitter = scenario.link.jitter,
                   .loss = scenario.link.loss,
                   .retransmit_after = scenario.link.retransmit_after},
      disturbed_(scenario.link.jitter > Duration{} || scenario.link.loss > 0) {
    CHECK(topology.graph.node_count() <= 1U << RelayLink::neighbour_bits,
          "a participant's number fits into a RelayLink");
    const Random random{scenario.seed};
    const bool by_region = follows_regions(topology, scenario);
    make_profiles(by_region ? regions_of(topology, regions, random.stream("relay"))
                            : std::vector<std::uint32_t>(topology.graph.node_count()),
                  scenario.relay, random.stream("relay"));
    link_participants(topology.graph);
    if (by_region) {
        connect_regions(regions, scenario.link.latency_law);
    } else {
        link_values_ = RelayLinkValues{topology.graph, scenario.link, random};
    }
}

/// Returns the region of each participant, and sets the bandwidths if they differ.
std::vector<std::uint32_t> RelayNetwork::regions_of(const Topology& topology,
                                                    const RegionModel& regions,
                                                    const Random& random) {
    bandwidths_ = topology.bandwidths;
    if (!topology.regions.empty()) return topology.regions;
    Random region_random = random.stream("region");
    std::vector<std::uint32_t> drawn =
        draw_regions(topology.graph.node_count(), regions, region_random);
    bandwidths_ = draw_bandwidths(regions, drawn, random.stream("bandwidth"));
    return drawn;
}

void RelayNetwork::connect_regions(const RegionModel& regions, LatencyKind kind) {
    for (std::uint32_t from = 0; from < regions_; ++from) {
        for (std::uint32_t to = 0; to < regions_; ++to) {
            laws_.emplace_back(kind, regions.latency(from, to));
            bandwidths_bps_.push_back(
                bandwidth_between(regions.regions[from], regions.regions[to]));
        }
    }
}

RelayRate RelayNetwork::rate(ParticipantId from, ParticipantId to) const {
    std::uint64_t link_bps = 0;
    if (!link_values_.empty()) {
        link_bps = link_values_.bandwidth_bps(link_between(from, to));
    } else if (!bandwidths_.empty()) {
        const std::uint64_t upload_bps = bandwidths_[from].upload_bps;
        return {upload_bps, std::min(upload_bps, bandwidths_[to].download_bps)};
    } else {
        link_bps = bandwidths_bps_[profiles_[from].region * regions_ + profiles_[to].region];
    }
    return {link_bps, link_bps};
}

std::size_t RelayNetwork::link_between(ParticipantId from, ParticipantId to) const {
    const std::span<const RelayLink> links = links_of(from);
    const auto found = std::ranges::lower_bound(links, to, {}, &RelayLink::neighbour);
    return first_link(from) + static_cast<std::size_t>(found - links.begin());
}

Topology RelayNetwork::measured(Topology network, const Scenario& scenario) const {
    if (!link_values_.empty()) {
        network.graph = measured_graph(network.graph, scenario.link, scenario.seed);
        return network;
    }
    network.regions.clear();
    for (ParticipantId who = 0; who < size(); ++who)
        network.regions.push_back(profiles_[who].region);
    network.bandwidths = bandwidths_;
    return network;
}

void RelayNetwork::make_profiles(std::span<const std::uint32_t> regions,
                                 const RelaySettings& settings, const Random& random) {
    Random compact_random = random.stream("compact");
    Random churn_random = random.stream("churn");
    profiles_.resize(regions.size() + 1);
    for (ParticipantId who = 0; who < size(); ++who) {
        profiles_[who] = {.first_link = 0,
                          .region = static_cast<std::uint8_t>(regions[who]),
                          .compact = compact_random.chance(settings.compact_share, one_million),
                          .churning = churn_random.chance(settings.churning_share, one_million)};
    }
}

void RelayNetwork::link_participants(const Graph& graph) {
    links_.reserve(2 * graph.edges().size());
    for (ParticipantId who = 0; who < size(); ++who) {
        for (const NodeIndex neighbour : graph.neighbours(who))
            links_.emplace_back(neighbour, profiles_[neighbour].region);
        profiles_[who + 1].first_link = static_cast<std::uint32_t>(links_.size());
    }
}

}  // namespace bezant::sim
