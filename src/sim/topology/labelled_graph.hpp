// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/unordered/unordered_flat_map.hpp>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"
#include "sim/topology/topology.hpp"
#include "sim/topology/topology_error.hpp"

namespace bezant::sim {

/// Longer labels are refused.
constexpr std::size_t label_bytes_max = 64;

/// Whether a text can be the label of a participant: it has 1 to 64 bytes and no control
/// characters, which could upset a terminal.
[[nodiscard]] bool can_be_label(std::string_view text);

/// Returns the names, each followed by its id if several are the same: "Anna (2)".
[[nodiscard]] std::vector<std::string> distinct_labels(const std::vector<std::string>& names,
                                                       const std::vector<std::string>& ids);

/// Collects a network whose participants have names instead of numbers. A file may mention a
/// participant before it declares it. Every error names the line that was given with the wrong
/// call.
class LabelledGraph {
public:
    using Status = Result<void, TopologyError>;

    /// Declares a participant. Refuses one that was declared before, and labels that are empty, too
    /// long, or have control characters, which could upset a terminal.
    Status declare(std::string_view label, std::size_t line);

    /// Gives a declared participant a name for people, which need not be its own alone. Names that
    /// cannot be labels are not used.
    void name(std::string_view label, std::string name);

    /// Says where a declared participant is, and how fast its connection is. These count only if
    /// they are known of all.
    void locate(std::string_view label, std::optional<std::uint32_t> region,
                std::optional<ParticipantBandwidth> bandwidth);

    /// Links two participants. In `traits` the first one counts as the lower end.
    Status link(std::string_view from, std::string_view to, std::size_t line, LinkTraits traits);
    /// The same, and declares participants that are not declared yet.
    Status link_new(std::string_view from, std::string_view to, std::size_t line,
                    LinkTraits traits);

    /// Lets a pair have a link in each direction. They become one, with the latency of the first
    /// and the bandwidth of each in its direction.
    void merge_directions() { merges_directions_ = true; }

    /// Returns the network. Refuses links to undeclared participants, and links that were given
    /// twice. Participants are numbered in order of appearance. If the labels are exactly the
    /// numbers 0 to n-1, each participant gets the number that is its label, and there are no
    /// labels but the names for people.
    Result<Topology, TopologyError> finish();

private:
    Result<NodeIndex, TopologyError> number_of(std::string_view label, std::size_t line);
    [[nodiscard]] Status check_declared() const;
    [[nodiscard]] Status check_duplicates() const;
    struct Location {
        std::optional<std::uint32_t> region;
        std::optional<ParticipantBandwidth> bandwidth;
    };

    void merge_opposite_links();
    void add_locations(Topology& topology) const;
    void keep_numbers();
    [[nodiscard]] std::vector<std::string> labels_for_people() const;

    boost::unordered_flat_map<std::string, NodeIndex> numbers_;
    std::vector<std::string> labels_;
    std::vector<std::string> names_;  // for people; empty: the label
    std::vector<Location> locations_;
    std::vector<std::size_t> first_lines_;     // where each label first occurs
    std::vector<std::size_t> declared_lines_;  // 0 if not declared
    std::vector<Edge> edges_;
    std::vector<std::size_t> edge_lines_;
    std::vector<LinkTraits> traits_;
    std::vector<bool> upward_;  // by edge: whether its first end has the lower number
    bool any_traits_ = false;
    bool merges_directions_ = false;
};

}  // namespace bezant::sim
