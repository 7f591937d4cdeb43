// SPDX-License-Identifier: Apache-2.0
#include "python/network.hpp"

#include <bit>
#include <cstdint>
#include <vector>

#include "sim/results/chain_figures.hpp"

namespace bezant::python {

namespace {

/// The layout is in pickled runs, so it must stay.
struct PackedLink {
    std::uint32_t low;
    std::uint32_t high;
    std::int64_t latency_us;       ///< -1: not known
    sim::LinkBandwidth bandwidth;  ///< 0: unlimited
};
static_assert(sizeof(PackedLink) == 32 && std::endian::native == std::endian::little);

template <class Item>
py::bytes packed(const std::vector<Item>& items) {
    return {reinterpret_cast<const char*>(items.data()), items.size() * sizeof(Item)};
}

template <class Item, class Value>
py::bytes packed(const std::vector<Item>& items, Value Item::* member) {
    std::vector<Value> values;
    values.reserve(items.size());
    for (const Item& item : items) values.push_back(item.*member);
    return packed(values);
}

std::vector<PackedLink> links_of(const sim::Graph& graph) {
    std::vector<PackedLink> links;
    links.reserve(graph.edges().size());
    for (const auto [low, high] : graph.edges()) {
        const auto [latency, bandwidth] = graph.traits(links.size());
        links.push_back({low, high, latency ? latency->microseconds : -1,
                         bandwidth.value_or(sim::both_ways(0))});
    }
    return links;
}

}  // namespace

py::dict packed_network(const report::ModelRun& run) {
    using pybind11::literals::operator""_a;
    using Bandwidth = sim::ParticipantBandwidth;
    sim::Topology network;
    std::vector<PackedLink> links;
    {
        const Unlocked unlocked;  // a million links take half a second
        network = run.network();
        links = links_of(network.graph);
    }
    const sim::ChainFigures start{run.scenario(), {}};
    return py::dict{"links"_a = packed(links),
                    "hash_shares"_a = packed(start.revenues, &sim::Revenue::hash_share),
                    "regions"_a = packed(network.regions),
                    "uploads"_a = packed(network.bandwidths, &Bandwidth::upload_bps),
                    "downloads"_a = packed(network.bandwidths, &Bandwidth::download_bps),
                    "hash_rates"_a = packed(network.hash_rates.weights),
                    "hash_rate_attribute"_a = text_of(network.hash_rates.attribute)};
}

}  // namespace bezant::python
