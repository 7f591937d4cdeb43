// SPDX-License-Identifier: Apache-2.0
#include "sim/topology/text/bare_rows.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <boost/unordered/unordered_flat_set.hpp>
#include <span>
#include <string>
#include <utility>

#include "sim/topology/connectivity.hpp"
#include "sim/topology/edge_list.hpp"
#include "sim/topology/text/adjacency_likeness.hpp"
#include "sim/topology/text/adjacency_rows.hpp"
#include "sim/topology/text_rows.hpp"

namespace bezant::sim {

namespace {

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
