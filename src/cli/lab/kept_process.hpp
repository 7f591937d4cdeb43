// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <sys/types.h>

#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cli/lab/descriptor.hpp"
#include "core/base/result.hpp"

namespace bezant::cli {

/// How a process has ended.
struct ProcessEnd {
    bool is_by_signal = false;
    int number = 0;  ///< the signal, or the exit code
};

/// A child process with pipes for its standard streams, which outlives neither this object nor this
/// process, however that ends. The same holds for its own children, unless they leave its process
/// group. The leader of that group is a keeper: a shell that waits until a pipe from this process
/// closes, and then kills the group. Only `wait` blocks.
class KeptProcess {
public:
    /// Starts a command. An error is the system's error number. No other thread may start a process
    /// meanwhile.
    [[nodiscard]] static Result<std::unique_ptr<KeptProcess>, int> start(
        const std::vector<std::string>& command);
    KeptProcess(const KeptProcess&) = delete;
    KeptProcess& operator=(const KeptProcess&) = delete;
    ~KeptProcess();

    /// Writes to its input. What the pipe does not take now is written during `wait`.
    void write(std::string_view bytes);
    void close_input();
    [[nodiscard]] bool has_unread_input() const;

    /// These two return the next piece of its standard output or error, or an empty text.
    [[nodiscard]] std::string read_output();
    [[nodiscard]] std::string read_errors();

    /// Waits until there is something to read or to write, but at most so long.
    void wait(std::chrono::milliseconds longest);
    /// Returns how it has ended, or nothing while it runs.
    [[nodiscard]] std::optional<ProcessEnd> end() const;

private:
    struct Pipe {
        Descriptor reads{-1};
        Descriptor writes{-1};
    };

    KeptProcess() = default;
    [[nodiscard]] Result<void, int> open_pipes();
    [[nodiscard]] Result<void, int> start_keeper();
    [[nodiscard]] Result<void, int> start_command(const std::vector<std::string>& command);

    // This process also keeps the reading ends of these two, so that no write raises SIGPIPE.
    Pipe to_keeper_;
    Pipe input_;
    Pipe output_;
    Pipe errors_;
    std::string unwritten_;
    // Both are reaped only by the destructor, so that no other process can get their ids.
    pid_t keeper_ = 0;
    pid_t id_ = 0;
};

}  // namespace bezant::cli
