// SPDX-License-Identifier: Apache-2.0
#include "core/text/csv.hpp"

namespace bezant {

std::string spreadsheet_text(const std::string& text) {
    return text.find_first_of("=+-@0123456789.,($' \t\r\n") == 0 ? '\'' + text : text;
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
