// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <sys/types.h>

#include <filesystem>
#include <string>
#include <vector>

#include "core/base/result.hpp"

namespace bezant::fleet {

/// A program that runs as a child process. Its standard input is a pipe that closes when this
/// object or this process ends, however that happens; a program that watches it never outlives this
/// process. It is in a process group of its own, so that keys pressed at a terminal signal only
/// this process.
class ChildProcess {
public:
    /// Starts a program, whose path is the first word. Its output goes to a file. An error is a
    /// sentence.
    [[nodiscard]] static Result<ChildProcess> start(const std::vector<std::string>& words,
                                                    const std::filesystem::path& output);
    ChildProcess(ChildProcess&& other) noexcept;
    ChildProcess& operator=(ChildProcess&&) = delete;
    /// Kills the process if it has not ended.
    ~ChildProcess();

    /// Asks the process to end (SIGTERM).
    void ask_to_end();
    [[nodiscard]] bool has_ended();
    [[nodiscard]] pid_t id() const { return id_; }

private:
    ChildProcess(pid_t id, int input) : id_(id), input_(input) {}

    pid_t id_;
    int input_;
    bool is_waited_for_ = false;
};

}  // namespace bezant::fleet
