// SPDX-License-Identifier: Apache-2.0
#include "sim/topology/text/bare_rows.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <boost/unordered/unordered_flat_map.hpp>
#include <boost/unordered/unordered_flat_set.hpp>
#include <charconv>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "sim/topology/adjacency_list.hpp"
#include "sim/topology/connectivity.hpp"
#include "sim/topology/edge_list.hpp"
#include "sim/topology/foreign_text.hpp"
#include "sim/topology/text/adjacency_rows.hpp"
#include "sim/topology/text_rows.hpp"

namespace bezant::sim {

namespace {

/// How much the rows of a table without a header look like an adjacency list.
enum class AdjacencyLikeness : std::uint8_t {
    none,
    weak,    ///< they fit if participants without a row are added, or if one name is wrong
    strong,  ///< they fit, perhaps but for a typo
};

/// In fewer rows, a participant that begins two of them is no sign of a typo.
constexpr std::size_t rows_for_typo_min = 5;

/// Counts what the fields after the second are. They are called values here.
class ValueCensus {
public:
    explicit ValueCensus(std::span<const AdjacencyRow> rows)
        : is_numbered_(is_whole_number(rows.back().name)) {
        for (const AdjacencyRow& row : rows) learn(row);
        for (const AdjacencyRow& row : rows)
            for (std::size_t i = 1; i < row.neighbours.size(); ++i) count(row.neighbours[i], i);
    }

    /// Whether the values are ends of links, but for a few.
    [[nodiscard]] bool are_ends() const {
        const std::size_t others = value_count_ - end_count_;
        return others < end_count_ && others <= 1 + value_count_ / 10;
    }
    /// Whether the values are ends of links or further participants, but for one.
    [[nodiscard]] bool may_be_participants() const {
        const std::size_t fitting = end_count_ + leaf_count_;
        return fitting + 1 >= value_count_ && 2 * fitting > value_count_;
    }
    /// Whether a bandwidth would be as low as a participant's number.
    [[nodiscard]] bool has_participant_as_bandwidth() const { return has_low_bandwidth_; }

private:
    void learn(const AdjacencyRow& row) {
        ends_.insert(row.name);
        if (!row.neighbours.empty()) ends_.insert(row.neighbours.front());
        ++uses_[row.name];
        for (const std::string& neighbour : row.neighbours) ++uses_[neighbour];
    }

    /// Whether a value occurs once, and continues the numbers of the participants.
    [[nodiscard]] bool may_be_leaf(std::string_view value) const {
        std::size_t number = SIZE_MAX;
        if (is_numbered_ && is_whole_number(value))
            std::from_chars(value.data(), value.data() + value.size(), number);
        return uses_.at(value) == 1 && number < uses_.size() + (uses_.contains("0") ? 0 : 1);
    }

    void count(std::string_view value, std::size_t place) {
        ++value_count_;
        const bool is_end = ends_.contains(value);
        if (!is_end && !may_be_leaf(value)) return;
        ++(is_end ? end_count_ : leaf_count_);
        // A large network has participants' numbers that are real bandwidths, from 1,000 on.
        if (place > 1 && value.size() <= 3) has_low_bandwidth_ = true;
    }

    bool is_numbered_;
    boost::unordered_flat_set<std::string_view> ends_;  // the first two fields of all rows
    boost::unordered_flat_map<std::string_view, std::size_t> uses_;
    std::size_t value_count_ = 0;
    std::size_t end_count_ = 0;
    std::size_t leaf_count_ = 0;
    bool has_low_bandwidth_ = false;
};

/// Whether most neighbours list the participant in turn, which latencies hardly ever do.
bool are_rows_mostly_mutual(std::span<const AdjacencyRow> rows) {
    boost::unordered_flat_set<std::pair<std::string_view, std::string_view>> listed;
    for (const AdjacencyRow& row : rows)
        for (const std::string& neighbour : row.neighbours) listed.emplace(row.name, neighbour);
    const auto mutual = std::ranges::count_if(listed, [&listed](const auto& link) {
        return link.first != link.second && listed.contains({link.second, link.first});
    });
    return 2 * static_cast<std::size_t>(mutual) > listed.size();
}

bool have_distinct_names(std::span<const AdjacencyRow> rows) {
    boost::unordered_flat_set<std::string_view> names;
    return std::ranges::all_of(
        rows, [&names](const AdjacencyRow& row) { return names.insert(row.name).second; });
}

/// Judges rows by the fields after the second, which an edge list takes for latency and bandwidth.
/// Hardly any participant may begin two of the rows. Takes time in proportion to them.
AdjacencyLikeness adjacency_likeness(std::span<const AdjacencyRow> rows) {
    using enum AdjacencyLikeness;
    const auto has_values = [](const AdjacencyRow& row) { return row.neighbours.size() > 1; };
    if (std::ranges::none_of(rows, has_values)) return none;
    const ValueCensus values{rows};
    if (values.has_participant_as_bandwidth() || are_rows_mostly_mutual(rows)) return strong;
    const bool are_distinct = have_distinct_names(rows);
    if (are_distinct && values.are_ends()) return strong;
    if (!are_distinct && rows.size() < rows_for_typo_min) return none;
    return values.may_be_participants() ? weak : none;
}

constexpr std::string_view advice_of_marks =
    "add ':' after the first name of each row, or the header line 'node neighbours'";

/// Whether the rows are more than pairs, and at most one name in ten begins a second row. It spares
/// nearly every large edge list a closer look.
bool may_be_adjacency_list(std::string_view text) {
    boost::unordered_flat_set<std::string> names;
    std::size_t count = 0;
    bool are_pairs = true;
    TextRows rows{text};
    for (TextRow row; rows.next(row); ++count) {
        if (!row.braces.empty() || names.size() > participants_max) return false;
        if (count == 0 && row.fields.size() == 1) rows.forget_separator();
        names.emplace(row.field(0));
        are_pairs = are_pairs && row.fields.size() == 2 &&
                    row.field(1).find_first_of(" ,") == std::string_view::npos;
    }
    return !are_pairs && count - names.size() <= 1 + count / 10;
}

/// Returns the two readings of the rows, and how to choose. Some row has two neighbours.
TopologyNote both_readings(std::span<const AdjacencyRow> rows, std::string_view opening) {
    const auto row = std::ranges::find_if(
        rows, [](const AdjacencyRow& any) { return any.neighbours.size() > 1; });
    const bool has_bandwidths = std::ranges::any_of(
        rows, [](const AdjacencyRow& any) { return any.neighbours.size() > 2; });
    return {row->line,
            fmt::format("{}; for an adjacency list, {}; for links, add the header line 'source "
                        "target latency_ms{}'",
                        opening, advice_of_marks, has_bandwidths ? " bandwidth_bps" : "")};
}

Result<Topology, TopologyError> links_unless_ambiguous(Topology links,
                                                       std::span<const AdjacencyRow> rows) {
    const AdjacencyLikeness likeness = adjacency_likeness(rows);
    if (likeness == AdjacencyLikeness::none) return links;
    if (likeness == AdjacencyLikeness::weak && check_connected(links.graph)) {
        links.notes.push_back(both_readings(rows, "read the third field of each row as a latency"));
        return links;
    }
    auto [line, message] =
        both_readings(rows, "these rows may be an adjacency list, or links with latencies");
    return refuse(TopologyErrorKind::malformed, line, std::move(message));
}

}  // namespace

Result<Topology, TopologyError> topology_from_bare_rows(std::string_view text,
                                                        const ReadingOptions& options) {
    auto links = topology_from_edge_list(text, options);
    if (!may_be_adjacency_list(text)) return links;
    const std::vector<AdjacencyRow> rows = rows_in_table(text);
    if (links) return links_unless_ambiguous(*std::move(links), rows);
    const NeighbourCounts counts = neighbour_counts(rows);
    if (counts.with_row > 0 && counts.without_row == 0)
        return topology_from_adjacency(rows, options);
    links.error().message += fmt::format("; if this is an adjacency list, {}", advice_of_marks);
    return links;
}

}  // namespace bezant::sim
