// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/unordered/unordered_flat_set.hpp>
#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace bezant::sim {

/// Returns the size of the name in single or double quotes with which a text begins, or 0.
[[nodiscard]] std::size_t quoted_name_size(std::string_view text);

/// Returns a name without the blanks, and the single or double quotes, around it.
[[nodiscard]] std::string unquoted_name(std::string_view text);

/// Splits texts such as "Noor, Olaf", "1 2", "[1, 2]" or "1 -> 2 -> NULL" into names. Commas,
/// semicolons, tabs and arrows separate names. A blank may be part of a name, so the splitter must
/// first learn all rows of the list.
class NeighbourSplitter {
public:
    /// Learns the name of a row, and the text of its neighbours.
    void learn(std::string_view name, std::string_view neighbours);
    /// Learns a row whose neighbours are in the cells of a table.
    void learn(std::string_view name, std::span<const std::string> cells);

    /// Returns the names in a text. Takes time in proportion to it.
    [[nodiscard]] std::vector<std::string> split(std::string_view neighbours) const;

private:
    [[nodiscard]] bool is_one_name(std::string_view item) const;

    boost::unordered_flat_set<std::string> names_;
    bool may_have_blanks_ = false;  // a row's name has a blank, or other signs separate names
};

}  // namespace bezant::sim
