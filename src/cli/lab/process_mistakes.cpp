// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <array>
#include <csignal>
#include <utility>

#include "cli/lab/process_mistakes.hpp"

namespace bezant::cli::program_mistake {

namespace {

std::string signal_with_cause(int number) {
    constexpr auto known = std::to_array<std::pair<int, std::string_view>>({
        {SIGSEGV, "SIGSEGV (a wrong pointer or index, or a recursion without end)"},
        {SIGBUS, "SIGBUS (a wrong pointer)"},
        {SIGABRT, "SIGABRT (an exception that nobody caught, or a failed assertion)"},
        {SIGFPE, "SIGFPE (a division by zero)"},
        {SIGILL, "SIGILL (an illegal instruction, as after a missing return)"},
        {SIGTRAP, "SIGTRAP (a breakpoint or a failed check)"},
        {SIGKILL, "SIGKILL (perhaps for using too much memory)"},
        {SIGTERM, "SIGTERM"},
        {SIGINT, "SIGINT"},
        {SIGPIPE, "SIGPIPE"},
    });
    for (const auto& [signal, text] : known)
        if (signal == number) return std::string{text};
    return fmt::to_string(number);
}

}  // namespace

lab::Mistake crashed(ProcessEnd end, bool has_log) {
    const std::string how = end.is_by_signal ? "by the signal " + signal_with_cause(end.number)
                                             : fmt::format("with exit code {}", end.number);
    return lab::program_mistake::crashed(how, has_log);
}

}  // namespace bezant::cli::program_mistake
