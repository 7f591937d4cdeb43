// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>

namespace bezant::sim {

/// A line of a text, without its comment and without blanks around it.
struct TextLine {
    std::size_t number = 0;  ///< from 1
    std::string_view text;
};

/// Returns a line up to its comment, which begins with '#' outside of double quotes. A '#' inside a
/// name, as in "peer#1", begins none.
[[nodiscard]] std::string_view before_comment(std::string_view line);

/// Reads the lines of a text. Skips empty lines, and those that begin with '#' or '%'.
class TextLines {
public:
    /// The text must outlive the lines.
    explicit TextLines(std::string_view text) : rest_(text) {}

    /// Returns the next line, or nothing at the end.
    std::optional<TextLine> next();

private:
    std::string_view rest_;
    std::size_t number_ = 0;
};

}  // namespace bezant::sim
