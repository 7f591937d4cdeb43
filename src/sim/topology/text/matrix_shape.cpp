// SPDX-License-Identifier: Apache-2.0
#include "sim/topology/text/matrix_shape.hpp"

#include <algorithm>
#include <span>
#include <vector>

#include "core/text/number_text.hpp"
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

}  // namespace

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

}  // namespace bezant::sim
