// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>

#include "cli/lab/kept_process.hpp"
#include "lab/program.hpp"

// The mistakes by which a student's program gives no line of answer. docs/lab.md lists their names.
namespace bezant::cli::program_mistake {

/// What is known of a program whose time for an answer is over.
struct Silence {
    double seconds = 0;
    bool is_first_event = false;
    bool is_event_unread = false;
};

[[nodiscard]] lab::Mistake crashed(ProcessEnd end, bool has_log);
[[nodiscard]] lab::Mistake exited(bool is_first_event);
[[nodiscard]] lab::Mistake no_line_end(const std::string& text, bool is_slow);
[[nodiscard]] lab::Mistake not_flushed(const Silence& silence);
[[nodiscard]] lab::Mistake no_answer(const Silence& silence);
[[nodiscard]] lab::Mistake endless_loop(const Silence& silence);
[[nodiscard]] lab::Mistake endless_line(const std::string& text);
[[nodiscard]] lab::Mistake endless_blank_lines();

}  // namespace bezant::cli::program_mistake
