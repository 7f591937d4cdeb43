// SPDX-License-Identifier: Apache-2.0
#include "sim/topology/text_rows.hpp"

#include <algorithm>

#include "core/text/csv.hpp"
#include "sim/topology/foreign_text.hpp"
#include "sim/topology/text/text_lines.hpp"

namespace bezant::sim {

namespace {

constexpr std::string_view blanks = " \t\r";

/// Returns the position of the first such character outside of quotes; the size if there is none.
std::size_t find_unquoted(std::string_view text, std::string_view characters) {
    bool is_quoted = false;
    for (std::size_t at = 0; at < text.size(); ++at) {
        if (text[at] == '"') is_quoted = !is_quoted;
        if (!is_quoted && characters.contains(text[at])) return at;
    }
    return text.size();
}

std::string_view without_comment(std::string_view line) {
    line = trimmed(line);
    if (line.starts_with('%') || line.starts_with('#')) return {};
    // In a table of a spreadsheet "#N/A" is a value.
    if (!line.contains('#') || find_unquoted(line, ";,\t") < line.size()) return line;
    return before_comment(line);
}

char separator_of(std::string_view line) {
    for (const char candidate : {';', '\t', ','})
        if (find_unquoted(line, std::string_view{&candidate, 1}) < line.size()) return candidate;
    return ' ';
}

}  // namespace

bool TextRows::next(TextRow& row) {
    while (!rest_.empty()) {
        const std::size_t end = std::min(rest_.find('\n'), rest_.size());
        const bool begins_with_tab = rest_.starts_with('\t');
        const std::string_view line = without_comment(rest_.substr(0, end));
        rest_.remove_prefix(std::min(end + 1, rest_.size()));
        ++line_;
        if (line.empty()) continue;
        row.line = line_;
        row.begins_with_tab = begins_with_tab;
        split(line, row);
        if (!row.fields.empty()) return true;
    }
    return false;
}

void TextRows::split(std::string_view line, TextRow& row) {
    row.fields.clear();
    row.braces = {};
    if (line.ends_with('}')) {
        const std::size_t open = std::min(line.find('{'), line.size());
        row.braces = line.substr(open);
        line = trimmed(line.substr(0, open));
    }
    if (!separator_) separator_ = separator_of(line);
    // Some lists have tabs on some lines and blanks on others.
    const bool has_separator =
        *separator_ != ' ' && find_unquoted(line, {&*separator_, 1}) < line.size();
    const std::string_view ends = has_separator ? std::string_view{&*separator_, 1} : blanks;
    for (line = trimmed(line); !line.empty(); line = trimmed(line.substr(line.empty() ? 0 : 1))) {
        CsvField field = take_csv_field(line, ends);
        field.written = trimmed(field.written);
        row.fields.push_back(field.has_quotes ? unquoted_.emplace_back(field.text())
                                              : field.written);
    }
    while (has_separator && !row.fields.empty() && row.fields.back().empty()) row.fields.pop_back();
}

}  // namespace bezant::sim
