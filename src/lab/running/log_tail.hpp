// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <deque>
#include <functional>
#include <string>
#include <string_view>
#include <utility>

namespace bezant::lab {

/// Keeps the last lines of a log, each cut short, so that a log of any size takes little memory.
/// If they begin within a stack trace of Java, it also keeps the line that names the exception.
class LogTail {
public:
    /// `on_line` gets each line when it ends, cut much later than a kept one.
    explicit LogTail(std::function<void(std::string_view)> on_line)
        : on_line_(std::move(on_line)) {}

    void add(std::string_view bytes);
    /// Ends the last line, if it has begun.
    void finish();
    /// Returns the kept lines and an unfinished one, each with a line feed.
    [[nodiscard]] std::string text() const;

private:
    void end_line();
    void drop_line();

    std::function<void(std::string_view)> on_line_;
    std::deque<std::string> lines_;
    std::string unfinished_;
    std::string heading_;  ///< the last dropped line that is no frame, with its line feed
    bool are_frames_dropped_ = false;  ///< since that line
};

}  // namespace bezant::lab
