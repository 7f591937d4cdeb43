// SPDX-License-Identifier: Apache-2.0
#include "sim/relay/relay_network.hpp"

#include <algorithm>
#include <array>
#include <map>

#include "core/base/check.hpp"
#include "sim/links/link.hpp"
#include "sim/topology/link_value.hpp"

namespace bezant::sim {

namespace {

/// Where the links of each participant begin.
std::vector<std::size_t> first_links(const Graph& graph) {
    std::vector<std::size_t> first{0};
    for (NodeIndex who = 0; who < graph.node_count(); ++who)
        first.push_back(first.back() + graph.degree(who));
    return first;
}

}  // namespace

RelayLinkValues::RelayLinkValues(const Graph& graph, const LinkSettings& settings,
                                 const Random& random)
    : values_(2 * graph.edges().size()) {
    // Edges are in ascending order, so each participant meets its neighbours in ascending order.
    std::vector<std::size_t> next = first_links(graph);
    Random latencies = random.stream("latency");
    for (std::size_t edge = 0; edge < graph.edges().size(); ++edge) {
        const auto [low, high] = graph.edges()[edge];
        const auto qualities = qualities_of(graph.traits(edge), settings, latencies);
        const auto mean_us = static_cast<std::uint64_t>(qualities[0].latency.microseconds);
        const auto latency_us = static_cast<std::uint32_t>(std::min(mean_us, latency_us_max));
        values_[next[low]++] = {latency_us, qualities[0].bandwidth_bps};
        values_[next[high]++] = {latency_us, qualities[1].bandwidth_bps};
    }
    if (settings.latency_law != LatencyKind::fixed) replace_by_laws(settings.latency_law);
}

/// Links of nearly the same latency share a law, since it takes four kilobytes.
void RelayLinkValues::replace_by_laws(LatencyKind kind) {
    std::map<std::int64_t, std::uint32_t> numbers;
    for (Value& value : values_) {
        const Duration mean = mean_of_law(Duration{value.latency});
        const auto [found, is_new] =
            numbers.try_emplace(mean.microseconds, static_cast<std::uint32_t>(laws_.size()));
        if (is_new) laws_.emplace_back(kind, mean);
        value.latency = found->second;
    }
}

RelayNetwork::RelayNetwork(const Topology& topology, const Scenario& scenario)
    : bandwidths_(topology.bandwidths),
      disturbance_{.jitter = scenario.link.jitter,
                   .loss = scenario.link.loss,
                   .retransmit_after = scenario.link.retransmit_after},
      disturbed_(scenario.link.jitter > Duration{} || scenario.link.loss > 0) {
    CHECK(topology.graph.node_count() <= 1U << RelayLink::neighbour_bits,
          "a participant's number fits into a RelayLink");
    const Random random{scenario.seed};
    make_profiles(topology, scenario.relay, random.stream("relay"));
    link_participants(topology.graph);
    if (!tabulate_by_region(topology, scenario.link.latency_law))
        link_values_ = RelayLinkValues{topology.graph, scenario.link, random};
}

// The tables give the same run as the values of each link, in half the time with 10,000
// participants.
bool RelayNetwork::tabulate_by_region(const Topology& topology, LatencyKind kind) {
    if (topology.regions.empty()) return false;
    regions_ = std::ranges::max(topology.regions) + std::size_t{1};
    std::vector<std::optional<Duration>> latencies(regions_ * regions_);
    bandwidths_bps_.resize(latencies.size());
    const auto fits = [&](NodeIndex from, NodeIndex to, Duration latency, std::uint64_t bps) {
        const std::size_t pair = topology.regions[from] * regions_ + topology.regions[to];
        if (!latencies[pair])
            std::tie(latencies[pair], bandwidths_bps_[pair]) = std::pair{latency, bps};
        return latencies[pair] == latency && rate(from, to).link_bps == bps;
    };
    for (std::size_t i = 0; i < topology.graph.edges().size(); ++i) {
        const auto [low, high] = topology.graph.edges()[i];
        const auto [latency, bandwidth] = topology.graph.traits(i);
        if (!latency || !bandwidth || !fits(low, high, *latency, bandwidth->from_low_bps) ||
            !fits(high, low, *latency, bandwidth->from_high_bps))
            return false;
    }
    for (const auto& latency : latencies) {
        const Duration mean = latency.value_or(Duration{});
        laws_.emplace_back(kind, kind == LatencyKind::fixed ? mean : mean_of_law(mean));
    }
    return true;
}

RelayRate RelayNetwork::rate(ParticipantId from, ParticipantId to) const {
    std::uint64_t link_bps = 0;
    if (!link_values_.empty()) {
        link_bps = link_values_.bandwidth_bps(link_between(from, to));
    } else if (!bandwidths_.empty()) {
        link_bps = std::min(bandwidths_[from].upload_bps, bandwidths_[to].download_bps);
    } else {
        link_bps = bandwidths_bps_[profiles_[from].region * regions_ + profiles_[to].region];
    }
    const bool has_upload =
        !bandwidths_.empty() && bandwidths_[from].upload_bps < link_bandwidth_bps_max;
    return {has_upload ? bandwidths_[from].upload_bps : link_bps, link_bps};
}

std::size_t RelayNetwork::link_between(ParticipantId from, ParticipantId to) const {
    const std::span<const RelayLink> links = links_of(from);
    const auto found = std::ranges::lower_bound(links, to, {}, &RelayLink::neighbour);
    return first_link(from) + static_cast<std::size_t>(found - links.begin());
}

void RelayNetwork::make_profiles(const Topology& topology, const RelaySettings& settings,
                                 const Random& random) {
    Random compact_random = random.stream("compact");
    Random churn_random = random.stream("churn");
    profiles_.resize(topology.graph.node_count() + std::size_t{1});
    for (ParticipantId who = 0; who < size(); ++who) {
        profiles_[who] = {.first_link = 0,
                          .region = static_cast<std::uint8_t>(
                              topology.regions.empty() ? 0 : topology.regions[who]),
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
