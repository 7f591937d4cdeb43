// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "cli/lab/kept_process.hpp"
#include "lab/running/program_mistakes.hpp"

// The mistakes of any program, and the crash of a process.
namespace bezant::cli::program_mistake {

using lab::program_mistake::endless_blank_lines;
using lab::program_mistake::endless_line;
using lab::program_mistake::endless_loop;
using lab::program_mistake::exited;
using lab::program_mistake::no_answer;
using lab::program_mistake::no_line_end;
using lab::program_mistake::not_flushed;
using lab::program_mistake::Silence;

/// Names the exit code, or the signal with its usual causes.
[[nodiscard]] lab::Mistake crashed(ProcessEnd end, bool has_log);

}  // namespace bezant::cli::program_mistake
