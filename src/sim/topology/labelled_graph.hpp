// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/unordered/unordered_flat_map.hpp>
#include <boost/unordered/unordered_flat_set.hpp>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"
#include "sim/topology/link_attributes.hpp"
#include "sim/topology/link_list.hpp"
#include "sim/topology/topology.hpp"
#include "sim/topology/topology_error.hpp"

namespace bezant::sim {

/// Longer names that a user gives to participants are refused.
constexpr std::size_t label_bytes_max = 64;
/// Longer ids in a network's file are refused. A public key with an onion address fits.
constexpr std::size_t node_id_bytes_max = 256;

/// Whether a text can be the label of a participant: it has 1 to `bytes_max` bytes and no control
/// characters, which could upset a terminal.
[[nodiscard]] bool can_be_label(std::string_view text, std::size_t bytes_max = label_bytes_max);

/// Returns the names, each followed by its id if several are the same: "Anna (2)".
[[nodiscard]] std::vector<std::string> distinct_labels(const std::vector<std::string>& names,
                                                       const std::vector<std::string>& ids);

/// What a file says of a node besides its id.
struct NodeFacts {
    /// A name for people, which other nodes may have too. It is not used if it cannot be a label.
    std::string name;
    std::optional<std::uint32_t> region{};  ///< counts only if all nodes have one
    std::optional<std::uint64_t> upload_bps{};
    std::optional<std::uint64_t> download_bps{};
    std::optional<double> hash_rate;
};

/// How the nodes of a file become numbered participants. Ids that are exactly the numbers 0 to n-1
/// are the participants' numbers in either case.
enum class NodeOrder : std::uint8_t {
    by_appearance,
    by_number,  ///< ascending; all ids are whole numbers without leading zeros
};

/// Collects the nodes and links of a file by their ids, and makes a network of them. A file may
/// mention a node before it declares it. Every error names the line that was given with the wrong
/// call.
class LabelledGraph {
public:
    using Status = Result<void, TopologyError>;

    /// Declares a node. Refuses one that was declared before, and an id that cannot be a label.
    Status declare(std::string_view id, std::size_t line);

    /// Says what is known of a declared node.
    void describe(std::string_view id, NodeFacts facts);

    /// Links two nodes, as LinkList does. In `traits` the first one counts as the lower end. A link
    /// of a node to itself is dropped.
    Status link(std::string_view from, std::string_view to, std::size_t line, LinkTraits traits,
                bool is_directed);
    /// Adds a directed link and declares its ends, unless the link is dropped.
    Status link_new(std::string_view from, std::string_view to, std::size_t line,
                    LinkTraits traits);

    /// Returns the network, with notes on all that differs from the file. Refuses links to
    /// undeclared nodes, and hash rates that are all missing or 0. There are no labels if they
    /// would just be the participants' numbers.
    [[nodiscard]] Result<Topology, TopologyError> finish(NodeOrder order,
                                                         const LinkAttributes& attributes,
                                                         const ReadingOptions& options) const;

private:
    struct Node {
        std::size_t first_line = 0;
        std::size_t declared_line = 0;
        bool is_declared = false;
        NodeFacts facts;
    };
    /// The nodes that take part, by the participants' numbers.
    using Members = std::vector<NodeIndex>;

    Result<NodeIndex, TopologyError> number_of(std::string_view id, std::size_t line);
    Status drop_loop(std::string_view id, std::size_t line);
    [[nodiscard]] Status check_nodes() const;
    [[nodiscard]] Members members_in(NodeOrder order) const;
    [[nodiscard]] std::vector<NodeIndex> numbers_of(const Members& members) const;
    [[nodiscard]] Graph graph_of(const Members& members) const;
    [[nodiscard]] std::vector<std::string> labels_of(const Members& members) const;
    void keep_largest_part(Members& members, Topology& topology) const;
    void add_locations(const Members& members, Topology& topology) const;
    Status add_hash_rates(const Members& members, const std::string& attribute,
                          Topology& topology) const;
    void note_loops(Topology& topology) const;
    void note_similar_names(const Members& members, Topology& topology) const;
    void note_numbering(const Members& members, Topology& topology) const;
    void note_missing(const Members& members, const LinkAttributes& attributes,
                      Topology& topology) const;

    boost::unordered_flat_map<std::string, NodeIndex> numbers_;  // by id, in order of appearance
    std::vector<std::string> ids_;
    std::vector<Node> nodes_;
    LinkList links_;
    std::size_t loop_count_ = 0;
    std::size_t first_loop_line_ = 0;
    std::string first_loop_id_;
    boost::unordered_flat_set<std::string> loop_ids_;  // those that were unknown at their loop
};

}  // namespace bezant::sim
