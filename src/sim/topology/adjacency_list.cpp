// SPDX-License-Identifier: Apache-2.0
#include "sim/topology/adjacency_list.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <boost/unordered/unordered_flat_set.hpp>
#include <optional>
#include <string_view>
#include <utility>

#include "core/base/suggestion.hpp"
#include "sim/results/wording.hpp"
#include "sim/topology/foreign_text.hpp"
#include "sim/topology/labelled_graph.hpp"

namespace bezant::sim {

namespace {

/// Checks the rows of an adjacency list against each other, and makes their network.
class AdjacencyReader {
public:
    explicit AdjacencyReader(std::span<const AdjacencyRow> rows) : rows_(rows) {}

    Result<Topology, TopologyError> read(const ReadingOptions& options) {
        if (auto declared = declare_rows(); !declared) return unexpected(declared.error());
        if (auto linked = link_rows(); !linked) return unexpected(linked.error());
        if (auto checked = check_rowless(); !checked) return unexpected(checked.error());
        auto topology = network_.finish(NodeOrder::by_appearance, LinkAttributes{options}, options);
        if (topology) note_one_ended_links(*topology);
        return topology;
    }

private:
    using Status = LabelledGraph::Status;

    /// A neighbour, and the row that lists it.
    struct Entry {
        const AdjacencyRow* row;
        std::string_view neighbour;
    };

    Status declare_rows() {
        for (const AdjacencyRow& row : rows_) {
            if (!names_.insert(row.name).second) {
                return refuse(TopologyErrorKind::duplicate_node, row.line,
                              fmt::format("{} has a second row in the adjacency list; list all "
                                          "its neighbours in one row, or correct the name",
                                          in_quotes(row.name)));
            }
            if (auto declared = network_.declare(row.name, row.line); !declared) return declared;
        }
        return {};
    }

    Status link_rows() {
        for (const AdjacencyRow& row : rows_)
            for (const std::string& neighbour : row.neighbours)
                if (auto linked = link({&row, neighbour}); !linked) return linked;
        return {};
    }

    /// Adds a link, unless this entry only repeats it at its other end.
    Status link(Entry entry) {
        const AdjacencyRow& row = *entry.row;
        if (names_.insert(entry.neighbour).second) {
            rowless_.push_back(entry);
            if (auto declared = network_.declare(entry.neighbour, row.line); !declared)
                return declared;
        }
        if (entry.neighbour != row.name && listed_.emplace(row.name, entry.neighbour).second &&
            is_mutual(entry)) {
            ++mutual_count_;
            return {};
        }
        return network_.link(row.name, entry.neighbour, row.line, {}, false);
    }

    [[nodiscard]] bool is_mutual(Entry entry) const {
        return listed_.contains({entry.neighbour, entry.row->name});
    }

    [[nodiscard]] std::size_t one_ended_count() const { return listed_.size() - 2 * mutual_count_; }

    /// Whether the list is meant to have each link at both ends. One typo makes two one-ended
    /// links.
    [[nodiscard]] bool is_mostly_mutual() const {
        return mutual_count_ > 0 && 2 * mutual_count_ >= one_ended_count();
    }

    /// Returns the name of a row that is similar to this one. Numbers are never similar.
    [[nodiscard]] std::optional<std::string_view> similar_name(std::string_view name) const {
        if (is_whole_number(name)) return std::nullopt;
        std::vector<std::string_view> names;
        for (const AdjacencyRow& row : rows_) names.emplace_back(row.name);
        return nearest(name, names);
    }

    /// Whether the only neighbour without a row may be meant so. A list that has each link once
    /// needs no row for its last participant.
    [[nodiscard]] bool may_be_last(std::string_view name) const {
        if (is_mostly_mutual()) return false;
        if (!is_whole_number(name)) return !similar_name(name);
        const std::string highest = std::to_string(rows_.size() + 1);
        return std::pair{name.size(), name} <= std::pair{highest.size(), std::string_view{highest}};
    }

    /// Whether every participant is meant to have a row. If no named neighbour has one, rows and
    /// neighbours are probably spelt differently, as in "Node A: B, C".
    [[nodiscard]] bool needs_all_rows() const {
        const auto is_empty = [](const AdjacencyRow& row) { return row.neighbours.empty(); };
        if (std::ranges::any_of(rows_, is_empty)) return true;
        const std::string_view first = rowless_.front().neighbour;
        if (rowless_.size() == 1) return !may_be_last(first);
        if (rows_.size() == 1 || is_whole_number(rows_.front().name)) return false;
        return !has_listed_row();
    }

    /// Whether a neighbour without a row is a number far beyond the others, such as a weight, or a
    /// row's name with further words, such as "B (5)".
    [[nodiscard]] bool is_no_plain_name(std::string_view name) const {
        if (is_whole_number(name)) {
            const std::string count = std::to_string(names_.size());
            return std::pair{name.size(), name} > std::pair{count.size(), std::string_view{count}};
        }
        return name.contains(' ') && names_.contains(name.substr(0, name.find(' ')));
    }

    [[nodiscard]] bool has_listed_row() const {
        boost::unordered_flat_set<std::string_view> neighbours;
        for (const auto& link : listed_) neighbours.insert(link.second);
        return neighbours.size() > rowless_.size();
    }

    /// Finds a neighbour without a row that is probably a mistake. So is a number among names, and
    /// a name among numbers, such as a weight or a bracket.
    [[nodiscard]] std::optional<Entry> suspect_neighbour() const {
        if (!rowless_.empty() && needs_all_rows()) return rowless_.front();
        const auto numbers = std::ranges::count_if(rows_, is_whole_number, &AdjacencyRow::name);
        constexpr std::size_t comparisons_max = 200'000;  // each name is compared with all rows
        for (std::size_t compared = 0; const Entry entry : rowless_) {
            const std::string_view name = entry.neighbour;
            if (numbers == (is_whole_number(name) ? 0 : std::ssize(rows_))) return entry;
            if (rows_.size() == 1) continue;
            if (is_no_plain_name(name) || (compared < comparisons_max && similar_name(name)))
                return entry;
            compared += rows_.size();
        }
        return std::nullopt;
    }

    [[nodiscard]] Status check_rowless() const {
        const auto suspect = suspect_neighbour();
        if (!suspect) return {};
        const auto [row, name] = *suspect;
        const auto similar = similar_name(name);
        return refuse(
            TopologyErrorKind::unknown_node, row->line,
            fmt::format("{}, a neighbour of {}, has no row in the adjacency list; {}, or give it "
                        "a row, which may be empty",
                        in_quotes(name), in_quotes(row->name),
                        similar ? "write " + in_quotes(*similar) + " if you mean that"
                                : std::string{"correct the name"}));
    }

    [[nodiscard]] std::optional<Entry> first_one_ended() const {
        for (const AdjacencyRow& row : rows_)
            for (const std::string& neighbour : row.neighbours)
                if (neighbour != row.name && !is_mutual({&row, neighbour}))
                    return Entry{&row, neighbour};
        return std::nullopt;
    }

    void note_one_ended_links(Topology& topology) const {
        const auto first = is_mostly_mutual() ? first_one_ended() : std::nullopt;
        if (!first) return;
        topology.notes.push_back(
            {first->row->line,
             fmt::format("kept {} that only one end lists, while others are listed at both ends; "
                         "the first is from {} to {}; add it to the other row, or remove it",
                         counted(one_ended_count(), "link"), in_quotes(first->row->name),
                         in_quotes(first->neighbour))});
    }

    std::span<const AdjacencyRow> rows_;
    LabelledGraph network_;
    boost::unordered_flat_set<std::string_view> names_;
    std::vector<Entry> rowless_;  // the first entry of each neighbour that has no row
    boost::unordered_flat_set<std::pair<std::string_view, std::string_view>> listed_;
    std::size_t mutual_count_ = 0;  // links that both ends list
};

}  // namespace

Result<Topology, TopologyError> topology_from_adjacency(std::span<const AdjacencyRow> rows,
                                                        const ReadingOptions& options) {
    if (rows.empty()) {
        return refuse(TopologyErrorKind::no_edges, 0,
                      "the adjacency list is empty; give each participant a row of its neighbours");
    }
    if (!options.hash_rate.empty()) {
        return refuse(TopologyErrorKind::unsupported, 0,
                      "an adjacency list has no attributes of nodes for "
                      "topology.hash_rate_attribute; give a GraphML file, or set mining.shares");
    }
    return AdjacencyReader{rows}.read(options);
}

}  // namespace bezant::sim
