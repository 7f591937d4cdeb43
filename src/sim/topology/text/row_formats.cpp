// SPDX-License-Identifier: Apache-2.0
#include "sim/topology/text/row_formats.hpp"

#include <algorithm>
#include <optional>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include "core/text/number_text.hpp"
#include "sim/topology/edge_columns.hpp"
#include "sim/topology/edge_list.hpp"
#include "sim/topology/text/adjacency_rows.hpp"
#include "sim/topology/text/bare_rows.hpp"
#include "sim/topology/text/marked_rows.hpp"
#include "sim/topology/text/text_lines.hpp"
#include "sim/topology/text_rows.hpp"

namespace bezant::sim {

namespace {

constexpr std::size_t matrix_size_min = 3;

bool is_blank_cell(std::string_view cell) {
    return cell.find_first_not_of("0.,-") == cell.npos || cell == "NaN" || cell == "NA";
}

bool is_matrix_cell(std::string_view cell) {
    return is_blank_cell(cell) || leading_number(cell).has_value();
}

/// Whether the rows are a square after `labels` fields each. Three rows of three numbers may be an
/// edge list, so they must be symmetric too.
bool is_square_of_links(std::span<const TextRow> rows, std::size_t labels) {
    const std::size_t size = rows.size();
    if (size < matrix_size_min) return false;
    for (std::size_t i = 0; i < size; ++i) {
        const std::span fields{rows[i].fields};
        // An empty cell at the end of the last row is no field.
        if (fields.size() > labels + size || fields.size() + 1 < labels + size) return false;
        if (!is_blank_cell(rows[i].field(labels + i))) return false;
        if (!std::ranges::all_of(fields.subspan(labels), is_matrix_cell)) return false;
        const std::size_t j = (i + 1) % size;
        if (size + labels == matrix_size_min && rows[i].field(j) != rows[j].field(i)) return false;
    }
    return true;
}

/// Whether a table is an adjacency matrix or a matrix of latencies: a square of at least three rows
/// of numbers with nothing on its diagonal, perhaps with a header and a column of names. Reads only
/// as many rows as a square needs.
bool is_link_matrix(std::string_view text) {
    TextRows table{text};
    std::vector<TextRow> rows;
    for (TextRow row; table.next(row);) {
        rows.push_back(row);
        if (rows.size() > rows.front().fields.size() + 1) return false;
    }
    if (rows.empty()) return false;
    const auto below_header = std::span{rows}.subspan(1);
    return is_square_of_links(rows, 0) || is_square_of_links(rows, 1) ||
           is_square_of_links(below_header, 0) || is_square_of_links(below_header, 1);
}

/// Returns the line of an adjacency list's header; 0 for that of NetworkX, which is a comment.
std::optional<std::size_t> adjacency_header_line(std::string_view text) {
    const auto first = TextLines{text}.next();
    if (first && is_adjacency_header(first->text)) return first->number;
    return has_networkx_header(text) ? std::optional<std::size_t>{0} : std::nullopt;
}

/// Whether the first row, or the one below a title, is the header of an edge list.
bool has_edge_header(std::string_view text, const ReadingOptions& options) {
    TextRows rows{text};
    TextRow row;
    if (rows.next(row) && row.fields.size() == 1) {
        rows.forget_separator();
        rows.next(row);
    }
    TextRow next;
    return rows.next(next) && EdgeColumns::are_titles(row, next, LinkAttributes{options});
}

/// Whether marks decide the format. Below the header of a CSV file they are parts of names, and
/// pandas has one in the title of its index.
bool is_marked_list(std::string_view text, const ReadingOptions& options) {
    if (!has_marked_rows(text) || text.starts_with("Unnamed: 0")) return false;
    const std::string_view first = TextLines{text}.next().value().text;
    const bool is_csv = first.find_first_of(",;\t") != first.npos && !has_marked_rows(first);
    return !is_csv || is_adjacency_header(first) || !has_edge_header(text, options);
}

Result<Topology, TopologyError> topology_from_marked_rows(std::string_view text,
                                                          const ReadingOptions& options) {
    auto rows = marked_rows(text);
    if (!rows) return unexpected(rows.error());
    return topology_from_adjacency(with_links_grouped(*std::move(rows)), options);
}

unexpected<TopologyError> refuse_matrix() {
    return refuse(TopologyErrorKind::unsupported, 0,
                  "this is a matrix, which is not read; write an adjacency list, or one link a "
                  "line below the header 'source,target,latency_ms'");
}

}  // namespace

bool has_networkx_header(std::string_view text) {
    const std::size_t end = text.find('\n');
    return text.starts_with('#') && end != text.npos && text.substr(end + 1).starts_with("# GMT ");
}

bool declares_its_format(std::string_view text, const ReadingOptions& options) {
    return has_marked_rows(text) || adjacency_header_line(text) || has_edge_header(text, options);
}

Result<Topology, TopologyError> topology_from_rows(std::string_view text,
                                                   const ReadingOptions& options) {
    if (is_marked_list(text, options)) return topology_from_marked_rows(text, options);
    if (const auto header = adjacency_header_line(text))
        return topology_from_adjacency(with_links_grouped(rows_in_table(text, *header)), options);
    if (is_link_matrix(text)) return refuse_matrix();
    if (has_edge_header(text, options)) return topology_from_edge_list(text, options);
    return topology_from_bare_rows(text, options);
}

}  // namespace bezant::sim
