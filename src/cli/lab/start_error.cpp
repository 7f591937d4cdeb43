// SPDX-License-Identifier: Apache-2.0
#include "cli/lab/start_error.hpp"

#include <fmt/format.h>

#include <array>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <optional>

#include "cli/lab/harmless_text.hpp"
#include "core/text/shell_word.hpp"
#include "system/os/machine.hpp"

namespace bezant::cli {

namespace {

std::string first_line_of_program(const std::string& file) {
    std::array<char, 256> line{};
    std::ifstream{file, std::ios::binary}.get(line.data(), line.size());
    return line.data();
}

/// `shown` is the program as it is printed.
Error error_of_missing_program(const std::string& program, const std::string& shown) {
    if (program.contains(' '))
        return environment_error("there is no such program",
                                 "leave out the quotes around the command");
    if (program.contains('='))
        return environment_error("there is no such program", "write: -- env " + shown + " COMMAND");
    if (program.contains('/'))
        return environment_error("there is no such file", "check the path, or build it first");
    return environment_error("there is no such program in PATH", "install it, or check its name");
}

std::optional<std::string> advice_for_source(const std::string& program, const std::string& shown) {
    if (program.ends_with(".py"))
        return fmt::format("name its interpreter: -- {} {}", system::python_command(), shown);
    if (program.ends_with(".cpp")) return "build it, and name the program that you get";
    return std::nullopt;
}

Error start_error_on_windows(const std::string& program, const std::string& shown, int number,
                             bool is_file) {
    if (number == EACCES)
        return environment_error("Windows does not allow it",
                                 "check its rights, and the virus scanner");
    if (is_file || number == ENOEXEC) {
        return environment_error(
            "it is no program for this machine",
            advice_for_source(program, shown)
                .value_or("name its interpreter before it, or build it again"));
    }
    if (program.contains('='))
        return environment_error("there is no such program",
                                 "set variables before you start the lab");
    if (program.contains(' '))
        return environment_error("there is no such program",
                                 "check the path, or leave out the quotes around the command");
    if (program == "python3")
        return environment_error("there is no such program in PATH",
                                 "on Windows it is called python");
    if (std::filesystem::path{program}.has_parent_path())
        return environment_error("there is no such file", "check the path, or build it first");
    return environment_error(
        "there is no such program in PATH",
        "install it, or check its name; for a batch file write: -- cmd /c " + shown);
}

Error error_of_program_file(const std::string& program, const std::string& shown, int number) {
    const std::string line = first_line_of_program(program);
    const auto advice = [&](const std::string& otherwise) {
        return advice_for_source(program, shown).value_or(otherwise);
    };
    if (!program.contains('/'))
        return environment_error("it is a file here, but no program in PATH",
                                 advice("write: -- ./" + shown));
    if (number == EACCES) {
        return environment_error(
            "it is not executable",
            advice("name its interpreter before it, or run: chmod +x " + shown));
    }
    if (number == ENOENT && line.starts_with("#!")) {
        if (line.ends_with('\r'))
            return environment_error("its first line ends with CRLF", "save it with LF line ends");
        return environment_error("the interpreter in its first line does not exist",
                                 advice("correct this line: " + harmless_line(line)));
    }
    if (number == ENOEXEC) {
        return environment_error("it is no program for this machine, and does not begin with #!",
                                 advice("name its interpreter before it, or build it again"));
    }
    return environment_error(std::strerror(number));
}

Error cause_of_failed_start(const std::string& program, const std::string& shown, int number,
                            Shell shell) {
    if (number != ENOENT && number != EACCES && number != ENOEXEC)
        return environment_error(std::strerror(number));
    std::error_code error;
    const auto status = std::filesystem::status(program, error);
    if (std::filesystem::is_directory(status))
        return environment_error("it is a folder", "name the command that starts your node");
    const bool is_file = std::filesystem::is_regular_file(status);
    if (shell == Shell::windows) return start_error_on_windows(program, shown, number, is_file);
    if (is_file) return error_of_program_file(program, shown, number);
    // The search in PATH reports EACCES if one of its folders may not be read.
    if (number == ENOENT || (number == EACCES && !program.contains('/')))
        return error_of_missing_program(program, shown);
    return environment_error(std::strerror(number));
}

}  // namespace

Error start_error_of(const std::string& program, int number) {
    const std::string shown = harmless_command({&program, 1});
    Error error = cause_of_failed_start(program, shown, number, own_shell);
    error.what = fmt::format("cannot start {}: {}", shown, error.what);
    return error;
}

}  // namespace bezant::cli
