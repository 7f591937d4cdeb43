// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string_view>

#include "cli/common/exit_code.hpp"
#include "core/base/result.hpp"

namespace bezant::cli {

/// Prints "bezant: error: WHAT" to standard error and, unless it is empty, the advice on a line of
/// its own.
void print_error(std::string_view what, std::string_view advice = {});

/// Prints "bezant: warning: WHAT" to standard error.
void print_warning(std::string_view what);

/// Says that the memory has run out, and ends the program at once. It allocates nothing, so
/// std::set_new_handler can use it.
[[noreturn]] void exit_without_memory(const char* advice);

[[nodiscard]] constexpr ExitCode exit_code_of(ErrorKind kind) {
    switch (kind) {
        case ErrorKind::check:
            return ExitCode::check_failed;
        case ErrorKind::usage:
            return ExitCode::usage;
        case ErrorKind::input:
        case ErrorKind::forbidden:
        case ErrorKind::too_large:
            return ExitCode::input;
        case ErrorKind::environment:
        case ErrorKind::interrupted:
        case ErrorKind::missing:
            break;
    }
    return ExitCode::environment;
}

/// Prints the failure to standard error and returns its exit code.
[[nodiscard]] inline ExitCode print_failure(const Error& failure) {
    print_error(failure.message(), failure.advice);
    return exit_code_of(failure.kind);
}

/// The exit code of an outcome. A failure is printed.
[[nodiscard]] inline ExitCode exit_code_of(const Result<void>& outcome) {
    return outcome ? ExitCode::good : print_failure(outcome.error());
}

}  // namespace bezant::cli
