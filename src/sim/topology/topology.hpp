// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "sim/topology/graph.hpp"

namespace bezant::sim {

/// What a participant can upload and download, in bits a second.
struct ParticipantBandwidth {
    std::uint64_t upload_bps = 0;
    std::uint64_t download_bps = 0;

    friend bool operator==(const ParticipantBandwidth&, const ParticipantBandwidth&) = default;
};

/// The hash rates that the nodes of a file have.
struct NodeHashRates {
    std::string attribute;  ///< the name under which they were read
    /// Of each participant, in proportion to each other; not all are 0. Empty if none were read.
    std::vector<std::uint64_t> weights;

    friend bool operator==(const NodeHashRates&, const NodeHashRates&) = default;
};

/// A warning about a file: what was merged, dropped, renumbered, missing or not read.
struct TopologyNote {
    std::size_t line = 0;  ///< of the first example, from 1; 0 if there is none
    std::string message;   ///< without a full stop
};

/// A network from a file or a generator.
struct Topology {
    Graph graph;
    std::vector<std::string> labels;  ///< of each participant; empty: numbers are used
    /// Each participant's region, by its index in the RegionModel; or empty.
    std::vector<std::uint32_t> regions;
    /// Of each participant; empty if it follows from the regions.
    std::vector<ParticipantBandwidth> bandwidths{};
    NodeHashRates hash_rates{};
    std::vector<TopologyNote> notes{};
    bool is_part = false;  ///< whether its file has further parts, which were dropped

    /// Compares the networks, and not how their files were written.
    friend bool operator==(const Topology& one, const Topology& other) {
        return one.graph == other.graph && one.labels == other.labels &&
               one.regions == other.regions && one.bandwidths == other.bandwidths &&
               one.hash_rates == other.hash_rates;
    }
};

/// Returns the label of a participant, or its number if there are no labels.
[[nodiscard]] inline std::string label_of(std::span<const std::string> labels, NodeIndex node) {
    return labels.empty() ? std::to_string(node) : labels[node];
}

}  // namespace bezant::sim
