// SPDX-License-Identifier: Apache-2.0
#include "sim/topology/text/text_lines.hpp"

#include <algorithm>

#include "sim/topology/foreign_text.hpp"

namespace bezant::sim {

std::string_view before_comment(std::string_view line) {
    constexpr std::string_view number_signs = "0123456789.";
    constexpr std::string_view word_ends = " \t,;\"]}";
    bool is_quoted = false;
    bool is_in_name = false;
    for (std::size_t at = 0; at < line.size(); ++at) {
        const char sign = line[at];
        if (sign == '"') is_quoted = !is_quoted;
        const bool ends_word = at + 1 == line.size() || line[at + 1] == ' ';
        if (sign == '#' && !is_quoted && (!is_in_name || ends_word))
            return trimmed(line.substr(0, at));
        if (!number_signs.contains(sign)) is_in_name = !word_ends.contains(sign);
    }
    return trimmed(line);
}

std::optional<TextLine> TextLines::next() {
    while (!rest_.empty()) {
        const std::size_t end = std::min(rest_.find('\n'), rest_.size());
        const TextLine line{++number_, before_comment(rest_.substr(0, end))};
        rest_.remove_prefix(std::min(end + 1, rest_.size()));
        if (!line.text.empty() && !line.text.starts_with('%')) return line;
    }
    return std::nullopt;
}

}  // namespace bezant::sim
