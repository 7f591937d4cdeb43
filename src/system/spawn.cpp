// SPDX-License-Identifier: Apache-2.0
#include "system/spawn.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>

// POSIX has this variable, but names no header that declares it.
extern "C" char** environ;  // NOLINT(readability-redundant-declaration)

namespace bezant::system {

SpawnOptions::SpawnOptions(pid_t group) {
    posix_spawn_file_actions_init(&files_);
    posix_spawnattr_init(&attributes_);
    posix_spawnattr_setpgroup(&attributes_, group);
    posix_spawnattr_setflags(&attributes_, POSIX_SPAWN_SETPGROUP);
}

SpawnOptions::~SpawnOptions() {
    posix_spawn_file_actions_destroy(&files_);
    posix_spawnattr_destroy(&attributes_);
}

void SpawnOptions::redirect(int target, int source) {
    posix_spawn_file_actions_adddup2(&files_, source, target);
}

void SpawnOptions::write_to(const std::filesystem::path& file) {
    posix_spawn_file_actions_addopen(&files_, STDOUT_FILENO, file.c_str(),
                                     O_WRONLY | O_CREAT | O_APPEND, S_IRUSR | S_IWUSR);
    redirect(STDERR_FILENO, STDOUT_FILENO);
}

void SpawnOptions::reset_signals() {
    sigset_t signals;
    sigfillset(&signals);
    posix_spawnattr_setsigdefault(&attributes_, &signals);
    sigemptyset(&signals);
    posix_spawnattr_setsigmask(&attributes_, &signals);
    posix_spawnattr_setflags(
        &attributes_, POSIX_SPAWN_SETPGROUP | POSIX_SPAWN_SETSIGDEF | POSIX_SPAWN_SETSIGMASK);
}

Result<pid_t, int> SpawnOptions::spawn(std::vector<std::string> words) const {
    std::vector<char*> arguments;
    for (std::string& word : words) arguments.push_back(word.data());
    arguments.push_back(nullptr);
    pid_t id = 0;
    const int error =
        posix_spawnp(&id, arguments.front(), &files_, &attributes_, arguments.data(), environ);
    if (error != 0) return unexpected{error};
    return id;
}

void kill_and_reap(pid_t child) {
    kill(child, SIGKILL);
    while (waitpid(child, nullptr, 0) < 0 && errno == EINTR) {
    }
}

}  // namespace bezant::system
