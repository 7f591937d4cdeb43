// SPDX-License-Identifier: Apache-2.0
#include "sim/topology/text/adjacency_rows.hpp"

#include <algorithm>
#include <array>
#include <boost/unordered/unordered_flat_map.hpp>
#include <boost/unordered/unordered_flat_set.hpp>
#include <string>
#include <utility>

#include "sim/topology/text/neighbour_splitter.hpp"
#include "sim/topology/text_rows.hpp"

namespace bezant::sim {

namespace {

constexpr std::array<std::string_view, 8> participant_titles{
    "node", "vertex", "participant", "name", "id", "peer", "knoten", "teilnehmer"};
constexpr std::array<std::string_view, 10> neighbour_titles{
    "neighbours",        "neighbors",     "adjacent",
    "adjacency",         "adjacencylist", "peers",
    "nachbarn",          "connections",   "neighbour1neighbour2",
    "neighbor1neighbor2"};

/// Returns the rows below the header, with each further field as one neighbour.
std::vector<AdjacencyRow> cells_below(std::string_view text, std::size_t header_line) {
    std::vector<AdjacencyRow> rows;
    TextRows table{text};
    for (TextRow row; table.next(row);) {
        const bool is_row = row.line > header_line;
        // Neither a header nor a name alone tells how the fields below are separated.
        if (rows.empty() && (!is_row || row.fields.size() == 1)) table.forget_separator();
        if (!is_row) continue;
        rows.push_back(
            {std::string{row.field(0)}, {row.fields.begin() + 1, row.fields.end()}, row.line});
    }
    return rows;
}

}  // namespace

bool is_adjacency_header(std::string_view line) {
    const std::size_t end = line.find_first_of(" \t,;:");
    if (end == line.npos) return false;
    const std::string rest = plain_title(line.substr(end));
    if (rest == "neighbours" || rest == "neighbors" || plain_title(line) == "adjacencylist")
        return true;
    const auto fits = [&rest](std::string_view title) {
        return title.ends_with('2') ? rest.starts_with(title) : rest == title;
    };
    return std::ranges::count(participant_titles, plain_title(line.substr(0, end))) > 0 &&
           std::ranges::any_of(neighbour_titles, fits);
}

std::vector<AdjacencyRow> rows_in_table(std::string_view text, std::size_t header_line) {
    std::vector<AdjacencyRow> rows = cells_below(text, header_line);
    NeighbourSplitter splitter;
    for (const AdjacencyRow& row : rows) splitter.learn(row.name, row.neighbours);
    for (AdjacencyRow& row : rows) {
        // Without a header, a further field such as "2,5" may be a latency.
        if (header_line == 0 && row.neighbours.size() > 1) continue;
        for (const std::string& cell : std::exchange(row.neighbours, {}))
            for (std::string& name : splitter.split(cell))
                row.neighbours.push_back(std::move(name));
    }
    return rows;
}

NeighbourCounts neighbour_counts(std::span<const AdjacencyRow> rows) {
    boost::unordered_flat_set<std::string_view> names;
    for (const AdjacencyRow& row : rows) names.insert(row.name);
    NeighbourCounts counts;
    for (const AdjacencyRow& row : rows)
        for (const std::string& neighbour : row.neighbours)
            ++(names.contains(neighbour) ? counts.with_row : counts.without_row);
    return counts;
}

std::vector<AdjacencyRow> with_links_grouped(std::vector<AdjacencyRow> rows) {
    const auto is_link = [](const AdjacencyRow& row) { return row.neighbours.size() == 1; };
    if (!std::ranges::all_of(rows, is_link)) return rows;
    std::vector<AdjacencyRow> grouped;
    boost::unordered_flat_map<std::string_view, std::size_t> places;
    const auto row_of = [&](const std::string& name, std::size_t line) -> AdjacencyRow& {
        const auto [place, is_new] = places.try_emplace(name, grouped.size());
        if (is_new) grouped.push_back({name, {}, line});
        return grouped[place->second];
    };
    for (const AdjacencyRow& link : rows)
        row_of(link.name, link.line).neighbours.push_back(link.neighbours.front());
    if (grouped.size() == rows.size()) return rows;
    for (const AdjacencyRow& link : rows) row_of(link.neighbours.front(), link.line);
    return grouped;
}

}  // namespace bezant::sim
