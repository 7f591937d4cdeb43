// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>
#include <vector>

#include "sim/topology/foreign_text.hpp"
#include "sim/topology/link_attributes.hpp"
#include "sim/topology/text_rows.hpp"

namespace bezant::sim {

/// What the columns of an edge list mean.
class EdgeColumns {
public:
    /// Without titles: FROM TO LATENCY_MS BANDWIDTH_BPS.
    EdgeColumns();
    /// By the titles in a row. With `has_index`, the first column numbers the rows, and the ends
    /// are the next two unless titles name them.
    EdgeColumns(const TextRow& titles, bool has_index, LinkAttributes& attributes);

    /// Whether a row before an edge has titles: both ends are called so, or they are words while
    /// the next row has numbers, or the first is that of an index, or a later one names an
    /// attribute.
    [[nodiscard]] static bool are_titles(const TextRow& row, const TextRow& next,
                                         const LinkAttributes& attributes);
    /// Whether titles begin with that of an index, as pandas and R write it, and leave it open
    /// whether the first column is an end.
    [[nodiscard]] static bool suggest_index(const TextRow& titles,
                                            const LinkAttributes& attributes);

    /// A row may have at most this many fields.
    [[nodiscard]] std::size_t count_max() const { return count_max_; }
    [[nodiscard]] std::string_view from(const TextRow& row) const { return row.field(from_); }
    [[nodiscard]] std::string_view to(const TextRow& row) const { return row.field(to_); }
    /// The texts of the link's attributes. `has_decimal_commas`: a comma is a decimal point. Values
    /// that are not read, and empty cells, are noted in `attributes`.
    [[nodiscard]] LinkTexts texts(const TextRow& row, bool has_decimal_commas,
                                  LinkAttributes& attributes) const;
    /// Refuses a value between semicolons whose point or comma may separate thousands, as in
    /// "500.000". `uses_commas` says that some number of the table has a decimal comma.
    [[nodiscard]] Result<void, TopologyError> check_thousands(const TextRow& row,
                                                              bool uses_commas) const;
    /// Whether a row has more fields than the header has titles.
    [[nodiscard]] bool has_untitled_fields(const TextRow& row) const {
        return row.fields.size() > attributes_.size();
    }

private:
    std::size_t from_ = 0;
    std::size_t to_ = 1;
    std::size_t count_max_ = 4;
    std::vector<std::optional<LinkAttributes::Attribute>> attributes_;  ///< by column; ends: none
};

/// The texts of the attributes that NetworkX writes in braces: {'latency_ms': 12.5, 'weight': 1}.
/// Values that are not read are noted in `attributes`.
[[nodiscard]] LinkTexts texts_in_braces(const TextRow& row, LinkAttributes& attributes);

}  // namespace bezant::sim
