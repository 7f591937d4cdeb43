// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/text_encoding.hpp"

namespace bezant::report {

/// A drawing that consists of horizontal and vertical lines and of labels that cover them. Lines
/// join where they meet; corners are round. The canvas grows to the right and down as needed.
class LineCanvas {
public:
    /// Returns the text of a label as it is to be written, for example in colour. Must not change
    /// its width.
    using Style = std::function<std::string(std::size_t label, std::string_view text)>;

    /// Draws a line between the middles of two cells in the same row.
    void horizontal(std::size_t row, std::size_t column, std::size_t other_column);

    /// Draws a line between the middles of two cells in the same column.
    void vertical(std::size_t column, std::size_t row, std::size_t other_row);

    /// Puts a text that begins in this cell. Labels must not overlap. `number` is passed to Style.
    void label(std::size_t row, std::size_t column, std::string text, std::size_t number);

    /// The middle of a label.
    struct Position {
        std::size_t number = 0;  ///< as given to `label`
        std::size_t row = 0;
        std::size_t column = 0;
    };
    /// Returns where all labels are.
    [[nodiscard]] std::vector<Position> positions() const;

    /// Returns all rows. Each ends with a newline, and has no blanks before it. Without `unicode`
    /// the drawing is in ASCII.
    [[nodiscard]] std::string text(bool unicode, const Style& style) const;

private:
    struct Label {
        std::size_t column = 0;
        std::string text;
        std::size_t number = 0;
    };
    struct Row {
        std::vector<std::uint8_t> arms;  // by column: the directions in which lines leave the cell
        std::vector<Label> labels;
    };

    void add_arm(std::size_t row, std::size_t column, std::uint8_t arm);
    Row& row_at(std::size_t row);

    std::vector<Row> rows_;
};

}  // namespace bezant::report
