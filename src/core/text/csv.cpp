// SPDX-License-Identifier: Apache-2.0
#include "core/text/csv.hpp"

namespace bezant {

std::string spreadsheet_text(const std::string& text) {
    std::string kept = text.find_first_of("=+-@0123456789.,($' \t\r\n") == 0 ? "'" : "";
    // Quotes do not help: a spreadsheet that splits at another separator meets them in the middle
    // of a cell, where they mean nothing.
    for (bool may_begin_cell = false; const char letter : text) {
        const auto is_one_of = [&](std::string_view letters) { return letters.contains(letter); };
        if (may_begin_cell && is_one_of("=+-@")) kept += '\'';
        may_begin_cell = is_one_of(";\t\r\n") || (may_begin_cell && is_one_of(" \""));
        kept += letter;
    }
    return kept;
}

std::string csv_line(std::span<const std::string> fields) {
    std::string line;
    for (const std::string& field : fields) {
        const bool is_quoted = field.find_first_of(",\"\r\n") != field.npos;
        if (&field != fields.data()) line += ',';
        if (is_quoted) line += '"';
        for (const char letter : field) line.append(letter == '"' ? 2 : 1, letter);
        if (is_quoted) line += '"';
    }
    return line + '\n';
}

}  // namespace bezant
