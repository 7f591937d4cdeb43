// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <chrono>
#include <string>

namespace bezant::cli {

/// Shows the progress of a long task on standard error. On a terminal one line is overwritten five
/// times a second; elsewhere a new line is printed every ten seconds. The first second is silent.
class StatusLine {
public:
    explicit StatusLine(bool on_terminal) : on_terminal_(on_terminal) {}

    /// Whether it is time to show a new line. If so, the next line is due an interval later.
    [[nodiscard]] bool is_due();
    void show(const std::string& line);
    /// Removes the line from the terminal.
    void clear();

    [[nodiscard]] double seconds() const;  ///< since this object was constructed

private:
    using Clock = std::chrono::steady_clock;

    bool on_terminal_;
    Clock::time_point started_ = Clock::now();
    Clock::time_point shown_ = started_;
    bool line_is_open_ = false;
};

}  // namespace bezant::cli
