// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdio>
#include <memory>
#include <string_view>
#include <thread>

namespace bezant::node {

/// Writes lines for a reader that may stall: a terminal, a pipe or a socket. A thread does that, so
/// the caller goes on. A regular file is written directly. One thread at a time may call it.
class NonblockingOutput {
public:
    /// So much waits for a reader. Further lines are dropped, and a line says how many.
    static constexpr std::size_t waiting_bytes_max = 1'000'000;

    /// Writes to standard output or standard error.
    explicit NonblockingOutput(std::FILE* standard);
    explicit NonblockingOutput(std::shared_ptr<std::FILE> file);
    NonblockingOutput(const NonblockingOutput&) = delete;
    NonblockingOutput& operator=(const NonblockingOutput&) = delete;
    /// Waits up to a second for the reader, and then leaves the rest to the thread.
    ~NonblockingOutput();

    /// If the reader has all earlier lines, waits up to 10 ms, so that a crash seldom loses one.
    /// Lines that cannot be written are lost.
    void write(std::string_view lines);

private:
    struct Queue;

    std::shared_ptr<std::FILE> file_;
    std::shared_ptr<Queue> queue_;  ///< null for a regular file
    std::thread writer_;            ///< starts with the first line
};

}  // namespace bezant::node
