// SPDX-License-Identifier: Apache-2.0
#include "cli/lab/piped_program.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "cli/lab/harmless_text.hpp"
#include "core/base/error.hpp"
#include "core/text/shell_word.hpp"
#include "lab/running/answer_lines.hpp"
#include "lab/running/log_tail.hpp"
#include "lab/running/program_mistakes.hpp"
#include "lab/stages.hpp"
#include "system/os/machine.hpp"
#include "system/os/process.hpp"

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

/// Explains why a program cannot be started, from the system's error number and a look at its file.
Error start_error_of(const std::string& program, int number) {
    const std::string shown = harmless_command({&program, 1});
    Error error = cause_of_failed_start(program, shown, number, own_shell);
    error.what = fmt::format("cannot start {}: {}", shown, error.what);
    return error;
}

namespace program_mistake = lab::program_mistake;

/// How long a program that has not answered in time is watched after its input was closed.
constexpr double seconds_after_input = 1;

class PipedProgram final : public lab::Program {
public:
    PipedProgram(system::Process process, PipedProgramOptions options, std::string_view name)
        : process_(std::move(process)),
          options_(std::move(options)),
          lead_(name.empty() ? "" : std::string{name} + ' '),
          log_([this](std::string_view line) { show("log ", line); }) {}

    ~PipedProgram() override {
        if (!options_.is_verbose) return;
        drain_log();
        log_.finish();
    }

    Result<std::string, lab::Mistake> ask(std::string_view line) override {
        show("lab ", line);
        process_.write(std::string{line} + '\n');
        std::optional<std::string> answer = next_line(options_.answer_seconds);
        if (!answer) {
            const lab::Mistake found = diagnose();
            return unexpected(options_.is_out_of_time() ? lab::out_of_time() : found);
        }
        if (answer->ends_with('\r')) {
            answer->pop_back();
            options_.on_crlf();
        }
        if (options_.is_verbose) drain_log();
        show("node", *answer);
        has_answered_ = true;
        return *std::move(answer);
    }

    std::string log() override {
        if (log_at_timeout_) return *log_at_timeout_;
        drain_log();
        return log_.text();
    }

private:
    /// Returns nothing if the time is over, the program has ended, or its output is a flood.
    std::optional<std::string> next_line(double seconds) {
        using Clock = std::chrono::steady_clock;
        constexpr std::chrono::milliseconds interval{20};
        // A much longer turn means that this process was stopped, as by Ctrl+Z. That does not
        // count.
        constexpr std::chrono::duration<double> turn_max{0.25};
        for (auto before = Clock::now();;) {
            if (auto line = lines_.take()) return line;
            if (end_ || seconds <= 0 || lines_.flood() || options_.is_out_of_time())
                return std::nullopt;
            process_.wait(interval);
            receive();
            const auto now = Clock::now();
            seconds -= std::min<std::chrono::duration<double>>(now - before, turn_max).count();
            before = now;
        }
    }

    /// Reads a piece of the log and of the output. The program counts as ended only when all that
    /// it wrote before has been read.
    void receive() {
        const std::optional<system::ProcessEnd> end = process_.end();
        log_.add(process_.read_errors());
        const std::string piece = process_.read_output();
        lines_.add(piece);
        if (piece.empty()) end_ = end;
    }

    /// Reads what the log's pipe holds, but does not follow a program that goes on writing.
    void drain_log() {
        constexpr int pieces_max = 16;
        for (int count = 0; count < pieces_max; ++count) {
            const std::string piece = process_.read_errors();
            if (piece.empty()) return;
            log_.add(piece);
        }
    }

    /// Finds out why next_line has returned nothing.
    lab::Mistake diagnose() {
        if (auto flood = lines_.flood()) return *std::move(flood);
        if (!end_) return diagnose_silence();
        if (end_->number != 0)
            return program_mistake::crashed(system::explanation_of(*end_), !log().empty());
        if (!lab::is_blank_output(lines_.rest()))
            return program_mistake::no_line_end(lines_.rest(), false);
        return program_mistake::exited(!has_answered_);
    }

    /// Closes the input: a program that only waits then ends, and writes out what it has buffered.
    lab::Mistake diagnose_silence() {
        const program_mistake::Silence silence{.seconds = options_.answer_seconds,
                                               .is_first_event = !has_answered_,
                                               .is_event_unread = process_.has_unread_input()};
        log_at_timeout_ = log();
        process_.close_input();
        if (next_line(seconds_after_input)) return program_mistake::not_flushed(silence);
        if (!lab::is_blank_output(lines_.rest()) && !lines_.flood())
            return program_mistake::no_line_end(lines_.rest(), true);
        return end_ ? program_mistake::no_answer(silence) : program_mistake::endless_loop(silence);
    }

    void show(std::string_view source, std::string_view line) const {
        if (!options_.is_verbose) return;
        const std::string text = lead_ + std::string{source} + "  " + harmless_line(line) + '\n';
        std::fputs(text.c_str(), stderr);
    }

    system::Process process_;
    PipedProgramOptions options_;
    std::string lead_;  ///< of each line of --verbose
    lab::LogTail log_;
    /// What the program logs later, such as an error at the end of its input, would mislead.
    std::optional<std::string> log_at_timeout_;
    lab::AnswerLines lines_;
    std::optional<system::ProcessEnd> end_;
    bool has_answered_ = false;
};

}  // namespace

lab::Launcher launcher_of(PipedProgramOptions options) {
    return [kept = std::move(options)](
               std::string_view name) -> Result<std::unique_ptr<lab::Program>> {
        auto process = system::Process::start({.command = kept.command, .is_kept = true});
        if (!process) return unexpected(start_error_of(kept.command.front(), process.error()));
        return std::make_unique<PipedProgram>(*std::move(process), kept, name);
    };
}

}  // namespace bezant::cli
