// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "lab/running/program_mistakes.hpp"

namespace bezant::lab {

[[nodiscard]] inline bool is_blank_output(std::string_view text) {
    return text.find_first_not_of(" \t\r") == text.npos;
}

/// Cuts a program's output into lines, and skips those that are blank.
class AnswerLines {
public:
    void add(std::string_view bytes) { rest_ += bytes; }

    /// Takes the next line, without a byte order mark and without its line feed. Returns nothing if
    /// it has not ended yet, or is a flood.
    std::optional<std::string> take() {
        constexpr std::string_view byte_order_mark = "\xEF\xBB\xBF";
        for (;;) {
            if (rest_.starts_with(byte_order_mark)) rest_.erase(0, byte_order_mark.size());
            const std::size_t end = rest_.find('\n');
            if (end > answer_bytes_max || has_endless_blank_lines()) return std::nullopt;
            std::string line = rest_.substr(0, end);
            rest_.erase(0, end + 1);
            blank_bytes_ = is_blank_output(line) ? blank_bytes_ + end : 0;
            blank_lines_ = is_blank_output(line) ? blank_lines_ + 1 : 0;
            if (blank_lines_ == 0) return line;
        }
    }

    /// Returns the mistake, if it is a flood that `take` has found no line in.
    [[nodiscard]] std::optional<Mistake> flood() const {
        if (has_endless_blank_lines()) return program_mistake::endless_blank_lines();
        if (rest_.size() > answer_bytes_max) return program_mistake::endless_line(rest_);
        return std::nullopt;
    }

    [[nodiscard]] const std::string& rest() const { return rest_; }

private:
    static constexpr std::size_t answer_bytes_max = 4'000'000;
    static constexpr std::size_t blank_lines_max = 10'000;  ///< before one answer

    [[nodiscard]] bool has_endless_blank_lines() const {
        return blank_lines_ > blank_lines_max || blank_bytes_ > answer_bytes_max;
    }

    std::string rest_;
    std::size_t blank_lines_ = 0;
    std::size_t blank_bytes_ = 0;
};

}  // namespace bezant::lab
