// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "lab/program.hpp"

namespace bezant::cli {

inline constexpr double answer_seconds_default = 5;

struct PipedProgramOptions {
    std::vector<std::string> command;
    double answer_seconds = answer_seconds_default;
    /// Whether all exchanged lines and the log are printed to standard error.
    bool is_verbose = false;
    /// Is called for each answer that ends with CRLF.
    std::function<void()> on_crlf = [] {};
    /// Whether the time for the whole test is over. No answer is awaited then.
    std::function<bool()> is_out_of_time = [] { return false; };
};

/// Returns a launcher whose copies are child processes. They need no thread.
[[nodiscard]] lab::Launcher launcher_of(PipedProgramOptions options);

}  // namespace bezant::cli
