// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <string_view>

#include "apps/exit_code.hpp"
#include "base/problem.hpp"
#include "base/result.hpp"

namespace bezant::apps {

/// Why a command failed: the exit code, what went wrong, and what the user can do about it.
struct Failure {
    ExitCode code{};
    std::string what;
    std::string advice;
};

template <class Value>
using Outcome = Result<Value, Failure>;

/// Prints "bezant: error: WHAT" to standard error and, unless it is empty, the advice on a line of
/// its own.
void print_error(std::string_view what, std::string_view advice = {});

/// Prints "bezant: warning: WHAT" to standard error.
void print_warning(std::string_view what);

/// Says that the memory has run out, and ends the program at once. It allocates nothing, so
/// std::set_new_handler can use it.
[[noreturn]] void exit_without_memory(const char* advice);

/// Prints the failure to standard error and returns its exit code.
[[nodiscard]] inline ExitCode print_failure(const Failure& failure) {
    print_error(failure.what, failure.advice);
    return failure.code;
}

/// A problem with a file or a scenario, as the failure of a command.
[[nodiscard]] inline Failure input_failure(const Problem& problem) {
    return {.code = ExitCode::input, .what = problem.what, .advice = problem.advice};
}

/// The exit code of an outcome. A failure is printed.
[[nodiscard]] inline ExitCode exit_code_of(const Outcome<void>& outcome) {
    return outcome ? ExitCode::good : print_failure(outcome.error());
}

}  // namespace bezant::apps
