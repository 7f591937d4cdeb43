// SPDX-License-Identifier: Apache-2.0
#include "sim/topology/text/row_formats.hpp"

#include <optional>
#include <utility>

#include "sim/topology/edge_columns.hpp"
#include "sim/topology/edge_list.hpp"
#include "sim/topology/text/adjacency_rows.hpp"
#include "sim/topology/text/bare_rows.hpp"
#include "sim/topology/text/marked_rows.hpp"
#include "sim/topology/text/matrix_shape.hpp"
#include "sim/topology/text/text_lines.hpp"
#include "sim/topology/text_rows.hpp"

namespace bezant::sim {

namespace {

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
