// SPDX-License-Identifier: Apache-2.0
#include "sim/topology/text/marked_rows.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <optional>
#include <span>
#include <string>

#include "sim/topology/foreign_text.hpp"
#include "sim/topology/text/adjacency_rows.hpp"
#include "sim/topology/text/neighbour_splitter.hpp"
#include "sim/topology/text/text_lines.hpp"
#include "sim/topology/text_rows.hpp"

namespace bezant::sim {

namespace {

/// A line, divided at its mark.
struct MarkedLine {
    std::size_t number = 0;
    std::string_view name;
    std::string_view neighbours;
};

/// Returns the size of the mark at this position of a line, or 0.
std::size_t row_mark_size(std::string_view line, std::size_t at) {
    const std::string_view rest = line.substr(at);
    for (const std::string_view mark : {"->", "-->", "<->", "=>", "→", " = "})
        if (rest.starts_with(mark)) return mark.size();
    if (!rest.starts_with(':') || line[at - 1] == ':') return 0;
    return rest.size() == 1 || std::string_view{" \t["}.contains(rest[1]) ? 1 : 0;
}

/// Divides a line at the first mark after its name. A mark in a later field of a table, or in the
/// braces of NetworkX, does not count.
std::optional<MarkedLine> divided_at_mark(TextLine line) {
    const std::string_view text = line.text;
    const std::size_t name_min = std::max<std::size_t>(quoted_name_size(text), 1);
    const std::size_t field_end = std::min(text.find_first_of(",;\t{", name_min), text.size());
    const std::size_t last = std::min(text.find_first_not_of(" \t", field_end), text.size() - 1);
    for (std::size_t at = name_min; at <= last; ++at)
        if (const std::size_t size = row_mark_size(text, at); size > 0)
            return MarkedLine{line.number, text.substr(0, at), text.substr(at + size)};
    return std::nullopt;
}

/// Divides a line at its colon if it has exactly one, as "0:1,2" does.
std::optional<MarkedLine> divided_at_colon(TextLine line) {
    const std::size_t at = line.text.find(':');
    if (at == line.text.npos || at != line.text.rfind(':')) return std::nullopt;
    if (line.text.find_first_of(",;\t{") < at) return std::nullopt;
    return MarkedLine{line.number, line.text.substr(0, at), line.text.substr(at + 1)};
}

std::vector<AdjacencyRow> rows_of_marked(std::span<const MarkedLine> lines) {
    NeighbourSplitter splitter;
    for (const MarkedLine& line : lines) splitter.learn(unquoted_name(line.name), line.neighbours);
    std::vector<AdjacencyRow> rows;
    for (const MarkedLine& line : lines)
        rows.push_back({unquoted_name(line.name), splitter.split(line.neighbours), line.number});
    return rows;
}

/// Whether each line has one colon that is no part of an address: numbers stand before all of them,
/// or a name before one of them is also a neighbour. A single line must have no port.
bool has_tight_colons(std::string_view text) {
    std::vector<MarkedLine> divided;
    for (TextLines lines{text}; const auto line = lines.next();) {
        const auto marked = divided_at_colon(*line);
        if (!marked) return false;
        divided.push_back(*marked);
    }
    const auto rows = rows_of_marked(divided);
    if (std::ranges::all_of(rows, is_whole_number, &AdjacencyRow::name)) return !rows.empty();
    if (rows.size() == 1) return divided.front().neighbours.find_first_of("0123456789") != 0;
    return neighbour_counts(rows).with_row > 0;
}

/// Whether a line is one field, as the title "Links:" over an edge list is.
bool is_one_field(std::string_view line) {
    TextRow row;
    TextRows rows{line};
    return rows.next(row) && row.fields.size() == 1;
}

Result<MarkedLine, TopologyError> divided_row(TextLine line) {
    if (const auto marked = divided_at_mark(line)) return *marked;
    if (const auto marked = divided_at_colon(line)) return *marked;
    if (is_one_field(line.text)) return MarkedLine{line.number, line.text, {}};
    return refuse(TopologyErrorKind::malformed, line.number,
                  fmt::format("{} is not a row of this adjacency list; write 'NAME: NEIGHBOUR, "
                              "NEIGHBOUR' in each row, and '#' before a comment",
                              in_quotes(line.text)));
}

bool has_chained_arrows(const MarkedLine& line) {
    return line.neighbours.contains("->") || line.neighbours.contains("→");
}

/// Refuses "a -> b -> c" unless all have rows, as in a textbook. Otherwise it may mean a path.
Result<void, TopologyError> check_arrow_chains(std::span<const MarkedLine> lines,
                                               std::span<const AdjacencyRow> rows) {
    if (neighbour_counts(rows).without_row == 0) return {};
    for (std::size_t i = 0; i < lines.size(); ++i) {
        if (!has_chained_arrows(lines[i]) || rows[i].neighbours.size() < 2) continue;
        return refuse(
            TopologyErrorKind::malformed, rows[i].line,
            "these arrows may be a path or a row of an adjacency list, because not every "
            "neighbour has a row; give each a row, or write 'NAME: NEIGHBOUR, NEIGHBOUR'");
    }
    return {};
}

}  // namespace

bool has_marked_rows(std::string_view text) {
    TextLines lines{text};
    const auto first = lines.next();
    const auto second = lines.next();
    if (second && divided_at_mark(*second)) return true;
    if (first && divided_at_mark(*first) && (!second || !is_one_field(first->text))) return true;
    return has_tight_colons(text);
}

Result<std::vector<AdjacencyRow>, TopologyError> marked_rows(std::string_view text) {
    std::vector<MarkedLine> divided;
    for (TextLines lines{text}; const auto line = lines.next();) {
        if (divided.empty() && is_adjacency_header(line->text)) continue;
        const auto row = divided_row(*line);
        if (!row) return unexpected(row.error());
        divided.push_back(*row);
    }
    auto rows = rows_of_marked(divided);
    if (auto checked = check_arrow_chains(divided, rows); !checked)
        return unexpected(checked.error());
    return rows;
}

}  // namespace bezant::sim
