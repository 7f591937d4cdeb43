// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <string_view>

#include "lab/program.hpp"

// The mistakes by which a student's program gives no line of answer. docs/lab.md lists their names.
namespace bezant::lab::program_mistake {

/// What is known of a program whose time for an answer is over.
struct Silence {
    double seconds = 0;
    bool is_first_event = false;
    bool is_event_unread = false;
    bool is_time_fixed = false;  ///< whether there is no --timeout, as in the page
};

/// `how` completes "it ended", as "with exit code 1" does.
[[nodiscard]] Mistake crashed(std::string_view how, bool has_log);
[[nodiscard]] Mistake exited(bool is_first_event);
[[nodiscard]] Mistake no_line_end(const std::string& text, bool is_slow);
[[nodiscard]] Mistake not_flushed(const Silence& silence);
[[nodiscard]] Mistake no_answer(const Silence& silence);
[[nodiscard]] Mistake endless_loop(const Silence& silence);
[[nodiscard]] Mistake endless_line(const std::string& text);
[[nodiscard]] Mistake endless_blank_lines();

}  // namespace bezant::lab::program_mistake
