// SPDX-License-Identifier: Apache-2.0
#include "cli/up/fleet/child_process.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <cstring>
#include <utility>

#include "system/spawn.hpp"

namespace bezant::fleet {

Result<ChildProcess> ChildProcess::start(const std::vector<std::string>& words,
                                         const std::filesystem::path& output) {
    const auto failed = [&](int error) {
        return unexpected{environment_error(
            fmt::format("cannot start {}: {}", words.front(), std::strerror(error)))};
    };
    std::array<int, 2> ends{};
    if (pipe2(ends.data(), O_CLOEXEC) != 0) return failed(errno);
    const auto [reads, writes] = ends;
    system::SpawnOptions options;
    options.redirect(STDIN_FILENO, reads);
    options.write_to(output);
    const auto id = options.spawn(words);
    close(reads);
    if (id) return ChildProcess{*id, writes};
    close(writes);
    return failed(id.error());
}

ChildProcess::ChildProcess(ChildProcess&& other) noexcept
    : id_(other.id_),
      input_(std::exchange(other.input_, -1)),
      is_waited_for_(std::exchange(other.is_waited_for_, true)) {}

ChildProcess::~ChildProcess() {
    if (!has_ended()) system::kill_and_reap(id_);
    if (input_ >= 0) close(input_);
}

void ChildProcess::ask_to_end() {
    if (!has_ended()) kill(id_, SIGTERM);
}

bool ChildProcess::has_ended() {
    if (!is_waited_for_) is_waited_for_ = waitpid(id_, nullptr, WNOHANG) == id_;
    return is_waited_for_;
}

}  // namespace bezant::fleet
