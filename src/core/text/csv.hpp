// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <fmt/format.h>

#include <array>
#include <span>
#include <string>

namespace bezant {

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
