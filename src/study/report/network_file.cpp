// SPDX-License-Identifier: Apache-2.0
#include "study/report/network_file.hpp"

#include <fmt/format.h>

#include "study/report/document/markup.hpp"

namespace bezant::report {

namespace {

constexpr std::string_view head = R"(<?xml version="1.0" encoding="UTF-8"?>
<graphml xmlns="http://graphml.graphdrawing.org/xmlns">
  <key id="latency" for="edge" attr.name="latency_ms" attr.type="double"/>
  <key id="bandwidth" for="edge" attr.name="bandwidth_bps" attr.type="long"/>
  <key id="back" for="edge" attr.name="bandwidth_back_bps" attr.type="long"/>
  <key id="region" for="node" attr.name="region_number" attr.type="int"/>
  <key id="upload" for="node" attr.name="upload_bps" attr.type="long"/>
  <key id="download" for="node" attr.name="download_bps" attr.type="long"/>
)";
constexpr std::string_view tail = "  </graph>\n</graphml>\n";

std::string data(std::string_view key, const std::string& value) {
    return fmt::format("<data key=\"{}\">{}</data>", key, value);
}

std::string data_of(const sim::LinkTraits& traits) {
    constexpr std::int64_t per_millisecond = 1'000;
    std::string text;
    if (traits.latency) {
        const std::int64_t us = traits.latency->microseconds;
        text +=
            data("latency", fmt::format("{}.{:03}", us / per_millisecond, us % per_millisecond));
    }
    if (!traits.bandwidth) return text;
    const auto [there, back] = *traits.bandwidth;
    text += data("bandwidth", std::to_string(there));
    if (back != there) text += data("back", std::to_string(back));
    return text;
}

std::string data_of(const sim::Topology& network, sim::NodeIndex node) {
    std::string text;
    if (!network.regions.empty()) text += data("region", std::to_string(network.regions[node]));
    if (const auto& weights = network.hash_rates.weights; !weights.empty())
        text += data("hash", std::to_string(weights[node]));
    if (network.bandwidths.empty()) return text;
    text += data("upload", std::to_string(network.bandwidths[node].upload_bps));
    return text + data("download", std::to_string(network.bandwidths[node].download_bps));
}

}  // namespace

std::string network_file(const sim::Topology& network) {
    const auto& graph = network.graph;
    const auto id = [&](sim::NodeIndex node) {
        return escaped(sim::label_of(network.labels, node));
    };
    std::string text{head};
    if (!network.hash_rates.weights.empty()) {
        text +=
            fmt::format("  <key id=\"hash\" for=\"node\" attr.name=\"{}\" attr.type=\"long\"/>\n",
                        escaped(network.hash_rates.attribute));
    }
    text += "  <graph edgedefault=\"undirected\">\n";
    for (sim::NodeIndex node = 0; node < graph.node_count(); ++node)
        text += fmt::format("    <node id=\"{}\">{}</node>\n", id(node), data_of(network, node));
    for (std::size_t i = 0; i < graph.edges().size(); ++i) {
        const sim::Edge ends = graph.edges()[i];
        text += fmt::format("    <edge source=\"{}\" target=\"{}\">{}</edge>\n", id(ends.low),
                            id(ends.high), data_of(graph.traits(i)));
    }
    return text + std::string{tail};
}

}  // namespace bezant::report
