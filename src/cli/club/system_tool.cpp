// SPDX-License-Identifier: Apache-2.0
#include "cli/club/system_tool.hpp"

#include <fmt/format.h>

#include <cstdlib>
#include <system_error>

#include "cli/common/fitted_text.hpp"
#include "core/text/shell_word.hpp"
#include "system/os/process.hpp"

namespace bezant::cli {

namespace {

std::string command_text(const std::vector<std::string>& command) {
    std::string text;
    for (const std::string& word : command) text += (text.empty() ? "" : " ") + shell_word(word);
    return text;
}

}  // namespace

Result<std::string> run_tool(const std::vector<std::string>& command) {
    auto process = system::Process::start({.command = command});
    if (!process) {
        return unexpected{
            environment_error(fmt::format("cannot run {}: {}", command.front(),
                                          std::generic_category().message(process.error())))};
    }
    process->close_input();
    std::string output;
    std::string errors;
    std::optional<system::ProcessEnd> end;
    for (bool has_read = true; !end || has_read;) {
        const std::size_t before = output.size() + errors.size();
        if (!end) (void)process->wait(std::chrono::milliseconds{20});
        end = process->end();
        output += process->read_output();
        errors += process->read_errors();
        has_read = output.size() + errors.size() > before;
    }
    if (!end->is_by_signal && end->number == 0) return output;
    errors.erase(errors.find_last_not_of(" \n") + 1);
    return unexpected{
        environment_error(fmt::format("'{}' has failed: {}", command_text(command),
                                      errors.empty() ? "it has ended " + explanation_of(*end)
                                                     : errors.substr(errors.rfind('\n') + 1)))};
}

// A Process has a group of its own, and so could not read the terminal.
bool run_with_sudo(const std::vector<std::string>& command) {
    const std::string text = "sudo " + command_text(command);
    say_aside(fmt::format("This needs root: {}\n", text));
    (void)std::fflush(nullptr);
    // NOLINTNEXTLINE(bugprone-command-processor): each word is quoted
    return std::system(text.c_str()) == 0;
}

}  // namespace bezant::cli
