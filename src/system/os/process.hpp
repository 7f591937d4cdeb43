// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"
#include "system/os/file.hpp"

namespace bezant::system {

struct ProcessOptions {
    /// The program and its arguments, in UTF-8. A program without a folder is searched in PATH.
    std::vector<std::string> command;
    /// If set, standard output and error are appended to this file. Nothing may then be written to
    /// the input, which only tells the child when this process has ended.
    std::filesystem::path output_file{};
    /// Whether the child writes to this process's standard error, and not to a pipe.
    bool shares_errors = false;
    /// Whether the child and its descendants are killed however this process ends. That costs a
    /// second process on POSIX, and always holds on Windows. Other children must watch their input.
    bool is_kept = false;
};

/// How a process has ended.
struct ProcessEnd {
    bool is_by_signal = false;
    int number = 0;  ///< the signal, or the exit code; -1 if the system has dropped it
};

/// Completes "It has ended …", and names the usual causes of a crash.
[[nodiscard]] std::string explanation_of(ProcessEnd end);

/// A child process with pipes for its standard streams. It inherits no other file, and Ctrl+C at
/// the terminal does not reach it. Only `wait` and the destructor block.
class Process {
public:
    /// An error is a value of errno.
    [[nodiscard]] static Result<Process, int> start(const ProcessOptions& options);
    Process(Process&& other) noexcept;
    Process& operator=(Process&&) = delete;
    /// Kills the process, and waits for its end.
    ~Process();

    /// Writes to its input. What the pipe does not take now is written during `wait`.
    void write(std::string_view bytes);
    /// Ends its input after what the pipe has taken.
    void close_input();
    [[nodiscard]] bool has_unread_input() const;

    /// These two return the next piece of its standard output or error, or an empty text.
    [[nodiscard]] std::string read_output();
    [[nodiscard]] std::string read_errors();

    /// Waits until there is something to read or to write. Returns false if it gives up, which it
    /// does after `longest` at the latest.
    bool wait(std::chrono::milliseconds longest);
    /// Sends SIGTERM. Windows has no such signal, so there it closes the input.
    void ask_to_end();
    /// Returns how it has ended, or nothing while it runs.
    [[nodiscard]] std::optional<ProcessEnd> end() const;
    [[nodiscard]] int id() const;

private:
    struct State;
    Process();

    std::unique_ptr<State> state_;
};

/// Returns a binary copy of a standard stream, and connects the stream itself to the null device.
/// So no other code in a child disturbs what it exchanges with its parent.
[[nodiscard]] File take_standard_stream(int descriptor);

/// Opens an address in the browser of a desktop. Does nothing elsewhere, or if that fails.
void open_browser(const std::string& address);

}  // namespace bezant::system
