// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <fmt/format.h>

#include <array>
#include <span>
#include <string>
#include <string_view>

namespace bezant {

/// A field of a CSV file as it is written there, with its quotation marks.
struct CsvField {
    std::string_view written;
    bool has_quotes = false;  ///< only spaces come before its first quotation mark
    bool is_closed = true;    ///< false if the text ends within its quotes

    /// Returns what the field says. Within quotes, two quotation marks stand for one. What follows
    /// the closing one is kept.
    [[nodiscard]] std::string text() const;
};

/// Takes a field off the start of a text (RFC 4180, section 2). It ends before the first of the
/// characters `ends` that is outside its quotes.
[[nodiscard]] CsvField take_csv_field(std::string_view& rest, std::string_view ends);

/// Returns a line of a CSV file, which ends with a line feed. A field that has a comma, a quotation
/// mark or a line break is quoted (RFC 4180, section 2).
[[nodiscard]] std::string csv_line(std::span<const std::string> fields);

/// Returns a user's text as a field that a spreadsheet keeps as text. An apostrophe goes before one
/// that begins as a formula, a number or a date does, or with an apostrophe. One also goes before
/// a formula after a semicolon, a tab or a line break, where some spreadsheets begin a new cell.
[[nodiscard]] std::string spreadsheet_text(const std::string& text);

/// Returns the line for these texts and numbers. A number has the shortest text that identifies it.
[[nodiscard]] std::string csv_line_of(const auto&... fields) {
    return csv_line(std::array{fmt::to_string(fields)...});
}

}  // namespace bezant
