// SPDX-License-Identifier: Apache-2.0
#include "lab/running/log_tail.hpp"

#include <utility>

#include "core/base/text_encoding.hpp"

namespace bezant::lab {

namespace {

constexpr std::size_t log_lines_kept = 20;
constexpr std::size_t kept_log_line_bytes = 300;
constexpr std::size_t shown_log_line_bytes = 100'000;

/// Cuts a line that is longer than `bytes_max`, but not within a character of UTF-8.
std::string cut_log_line(std::string_view line, std::size_t bytes_max) {
    if (line.size() <= bytes_max) return std::string{line};
    return std::string{leading_characters(line, bytes_max)} + "...";
}

bool is_java_frame(std::string_view line) { return line.starts_with("\tat "); }

}  // namespace

void LogTail::add(std::string_view bytes) {
    for (;;) {
        const std::size_t end = bytes.find('\n');
        // One byte too many shows that the line is cut.
        const std::size_t room = shown_log_line_bytes + 1 - unfinished_.size();
        unfinished_ += bytes.substr(0, end).substr(0, room);
        if (end == bytes.npos) return;
        end_line();
        bytes.remove_prefix(end + 1);
    }
}

void LogTail::finish() {
    if (!unfinished_.empty()) end_line();
}

void LogTail::end_line() {
    if (unfinished_.ends_with('\r')) unfinished_.pop_back();
    on_line_(cut_log_line(unfinished_, shown_log_line_bytes));
    lines_.push_back(cut_log_line(unfinished_, kept_log_line_bytes));
    if (lines_.size() > log_lines_kept) drop_line();
    unfinished_.clear();
}

void LogTail::drop_line() {
    are_frames_dropped_ = is_java_frame(lines_.front());
    if (!are_frames_dropped_) heading_ = lines_.front() + '\n';
    lines_.pop_front();
}

std::string LogTail::text() const {
    std::string text;
    if (!lines_.empty() && is_java_frame(lines_.front()))
        text = heading_ + (are_frames_dropped_ ? "\t...\n" : "");
    for (const std::string& line : lines_) text += line + '\n';
    if (!unfinished_.empty()) text += cut_log_line(unfinished_, kept_log_line_bytes) + '\n';
    return text;
}

}  // namespace bezant::lab
