// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <spawn.h>
#include <sys/types.h>

#include <filesystem>
#include <string>
#include <vector>

#include "core/base/result.hpp"

namespace bezant::system {

/// Describes the files and attributes of a new process, and starts it.
class SpawnOptions {
public:
    /// The process joins this process group. With 0 it leads a new one.
    explicit SpawnOptions(pid_t group = 0);
    SpawnOptions(const SpawnOptions&) = delete;
    SpawnOptions& operator=(const SpawnOptions&) = delete;
    ~SpawnOptions();

    /// Makes the process's descriptor `target` a copy of `source`.
    void redirect(int target, int source);
    /// Appends the process's standard output and error to a file, which only its owner may read.
    void write_to(const std::filesystem::path& file);
    /// Lets the process inherit no ignored and no blocked signal.
    void reset_signals();

    /// Starts the program that the first word names; without a slash it is searched in PATH.
    /// Returns the id of the process, or the system's error number.
    [[nodiscard]] Result<pid_t, int> spawn(std::vector<std::string> words) const;

private:
    posix_spawn_file_actions_t files_{};
    posix_spawnattr_t attributes_{};
};

/// Kills a child process that was not reaped yet, and reaps it.
void kill_and_reap(pid_t child);

}  // namespace bezant::system
