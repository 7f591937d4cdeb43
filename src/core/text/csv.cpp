// SPDX-License-Identifier: Apache-2.0
#include "core/text/csv.hpp"

#include <algorithm>

namespace bezant {

CsvField take_csv_field(std::string_view& rest, std::string_view ends) {
    std::size_t at = rest.find_first_not_of(' ');
    CsvField field{.written = {}, .has_quotes = at != rest.npos && rest[at] == '"'};
    if (!field.has_quotes) at = 0;
    // Two quotation marks in a row close the quotes and open them again.
    while (field.has_quotes && at < rest.size() && rest[at] == '"') {
        const std::size_t closing = rest.find('"', at + 1);
        field.is_closed = closing != rest.npos;
        at = field.is_closed ? closing + 1 : rest.size();
    }
    field.written = rest.substr(0, rest.find_first_of(ends, at));
    rest.remove_prefix(field.written.size());
    return field;
}

std::string CsvField::text() const {
    if (!has_quotes) return std::string{written};
    std::string plain;
    std::string_view rest = written.substr(written.find('"'));
    for (bool is_first = true; rest.starts_with('"'); is_first = false) {
        const std::size_t closing = std::min(rest.find('"', 1), rest.size());
        plain += is_first ? rest.substr(1, closing - 1) : rest.substr(0, closing);
        rest.remove_prefix(std::min(closing + 1, rest.size()));
    }
    return plain.append(rest);
}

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
