// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "study/report/document/chart.hpp"

namespace bezant::report {

/// An HTML page in one file: it opens offline, prints well, and has no script. All texts are shown
/// as they are, whatever characters they have.
class Page {
public:
    explicit Page(std::string_view title);

    void heading(std::string_view text);
    void paragraph(std::string_view text);

    struct Table {
        std::vector<std::string> head;
        std::vector<std::vector<std::string>> rows;
    };
    /// The first column is aligned to the left, all others to the right.
    void table(const Table& table);
    /// A table with many columns, in which no number is broken over lines.
    void numbers(const Table& table);
    /// Steps of a story, each with when it happened.
    void steps(const Table& table);

    /// A command or a file. With a file name it can be saved.
    void literal(std::string_view text, std::string_view file_name = {});

    /// The chart, its caption, and its data as a file to save.
    void chart(const Chart& chart);

    /// The whole page. Nothing can be added afterwards.
    [[nodiscard]] std::string finish();

private:
    std::string html_;
};

}  // namespace bezant::report
