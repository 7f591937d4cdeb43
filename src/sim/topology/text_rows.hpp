// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <deque>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace bezant::sim {

/// A line of a table in text.
struct TextRow {
    std::size_t line = 0;  ///< from 1
    std::vector<std::string_view> fields;
    std::string_view braces;       ///< what NetworkX writes at the end: "{'weight': 1.0}"
    bool begins_with_tab = false;  ///< blanks before the first field make no field

    /// The field with this number; empty if the row has fewer.
    [[nodiscard]] std::string_view field(std::size_t number) const {
        return number < fields.size() ? fields[number] : std::string_view{};
    }
};

/// Reads a table as spreadsheets and other programs write it: with fields separated by semicolons,
/// tabs, commas or blanks, whichever the first row has, and perhaps in quotes (RFC 4180). Skips
/// empty lines, and comments, which begin with '#' or '%' at the start of a line. In a row whose
/// fields are separated by blanks, before_comment finds a comment too.
class TextRows {
public:
    /// The text must outlive the rows.
    explicit TextRows(std::string_view text) : rest_(text) {}
    TextRows(std::string_view text, char separator) : rest_(text), separator_(separator) {}

    /// Reads the next row into `row`. Returns false at the end.
    bool next(TextRow& row);
    /// Lets the next row decide anew how fields are separated.
    void forget_separator() { separator_.reset(); }
    /// Whether numbers have a comma for the point, as they do between semicolons.
    [[nodiscard]] bool has_decimal_commas() const { return separator_ == ';'; }

private:
    void split(std::string_view line, TextRow& row);

    std::string_view rest_;
    std::size_t line_ = 0;
    std::optional<char> separator_;     ///< ' ' for blanks; nothing before the first row
    std::deque<std::string> unquoted_;  ///< the texts of the fields in quotes
};

}  // namespace bezant::sim
