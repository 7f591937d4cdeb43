// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/unordered/unordered_flat_map.hpp>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "sim/topology/topology.hpp"

namespace bezant::sim {

/// A link as a line of a file gives it. In `traits`, `from` counts as the lower end.
struct ListedLink {
    NodeIndex from = 0;
    NodeIndex to = 0;
    std::size_t line = 0;
    LinkTraits traits;
};

/// Makes one link of all that a file lists between two nodes, and counts what it merges. The first
/// listing gives the values. Only the bandwidth of the opposite direction comes from the first
/// listing in that direction, if links have directions and both listings have a bandwidth.
class LinkList {
public:
    /// Adds a link between two different nodes. Takes constant time.
    void add(const ListedLink& link, bool is_directed);

    /// Returns the merged links in the order of their first listings.
    [[nodiscard]] std::span<const ListedLink> links() const { return links_; }

    /// Says what was merged, and which values lost. `ids` has the name of each node.
    [[nodiscard]] std::vector<TopologyNote> notes(std::span<const std::string> ids) const;

private:
    /// Counts listings of one kind. It keeps the first of them, and the link that it joined.
    struct Tally {
        std::size_t count = 0;
        ListedLink later;
        ListedLink earlier;

        void add(const ListedLink& listing, const ListedLink& link);
    };
    struct Place {
        std::uint32_t index = 0;  // in links_
        bool has_opposite = false;
    };

    void merge(Place& place, ListedLink link, bool is_directed);

    std::vector<ListedLink> links_;
    boost::unordered_flat_map<std::uint64_t, Place> places_;  // by both ends
    Tally opposite_;
    Tally repeated_;
    Tally other_latency_;
    Tally other_bandwidth_;
};

}  // namespace bezant::sim
