// SPDX-License-Identifier: Apache-2.0
#include "cli/lab/kept_process.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <poll.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>

#include "system/spawn.hpp"

namespace bezant::cli {

namespace {

/// The keeper survives signals that the command sends to its group. It reads the command's id,
/// because a wrapper such as `timeout` leads a group of its own.
constexpr const char* keeper_script =
    "trap '' HUP INT QUIT TERM TSTP TTIN TTOU; read id; read _; kill -s KILL -- ${id:+-$id} 0";

/// Returns a copy that no child inherits, and that is none of the standard streams.
Descriptor private_copy_of(const Descriptor& original) {
    return Descriptor{fcntl(original.number(), F_DUPFD_CLOEXEC, STDERR_FILENO + 1)};
}

/// Reads what a pipe has now, and closes the pipe at its end.
std::string read_piece_of(Descriptor& pipe) {
    if (!pipe.is_open()) return {};
    std::array<char, 65'536> bytes;
    const ssize_t count = read(pipe.number(), bytes.data(), bytes.size());
    if (count > 0) return {bytes.data(), static_cast<std::size_t>(count)};
    if (count == 0 || (errno != EAGAIN && errno != EINTR)) pipe = Descriptor{-1};
    return {};
}

}  // namespace

Result<std::unique_ptr<KeptProcess>, int> KeptProcess::start(
    const std::vector<std::string>& command) {
    std::signal(SIGCHLD, SIG_DFL);  // if it were ignored, the system would drop exit codes
    std::unique_ptr<KeptProcess> process{new KeptProcess};
    auto done = process->open_pipes();
    if (done) done = process->start_keeper();
    if (done) done = process->start_command(command);
    if (!done) return unexpected(done.error());
    return process;
}

Result<void, int> KeptProcess::open_pipes() {
    for (Pipe* each : {&to_keeper_, &input_, &output_, &errors_}) {
        std::array<int, 2> ends{};
        if (pipe(ends.data()) != 0) return unexpected(errno);
        each->reads = private_copy_of(Descriptor{ends[0]});
        each->writes = private_copy_of(Descriptor{ends[1]});
        if (!each->reads.is_open() || !each->writes.is_open()) return unexpected(EMFILE);
    }
    for (const Descriptor* ours : {&input_.writes, &output_.reads, &errors_.reads})
        if (fcntl(ours->number(), F_SETFL, O_NONBLOCK) != 0) return unexpected(errno);
    return {};
}

Result<void, int> KeptProcess::start_keeper() {
    system::SpawnOptions options;
    options.redirect(STDIN_FILENO, to_keeper_.reads.number());
    options.write_to("/dev/null");
    const auto id = options.spawn({"/bin/sh", "-c", keeper_script});
    if (!id) return unexpected(id.error());
    keeper_ = *id;
    return {};
}

Result<void, int> KeptProcess::start_command(const std::vector<std::string>& command) {
    system::SpawnOptions options{keeper_};
    options.redirect(STDIN_FILENO, input_.reads.number());
    options.redirect(STDOUT_FILENO, output_.writes.number());
    options.redirect(STDERR_FILENO, errors_.writes.number());
    options.reset_signals();
    const auto id = options.spawn(command);
    if (!id) return unexpected(id.error());
    id_ = *id;
    output_.writes = Descriptor{-1};
    errors_.writes = Descriptor{-1};
    const std::string line = fmt::format("{}\n", id_);
    if (::write(to_keeper_.writes.number(), line.data(), line.size()) < 0) return unexpected(errno);
    return {};
}

KeptProcess::~KeptProcess() {
    for (const pid_t leader : {id_, keeper_})
        if (leader != 0) kill(-leader, SIGKILL);
    for (const pid_t child : {id_, keeper_})
        if (child != 0) system::kill_and_reap(child);
}

void KeptProcess::write(std::string_view bytes) {
    unwritten_ += bytes;
    if (unwritten_.empty()) return;
    const ssize_t count = ::write(input_.writes.number(), unwritten_.data(), unwritten_.size());
    if (count > 0) unwritten_.erase(0, static_cast<std::size_t>(count));
}

void KeptProcess::close_input() {
    unwritten_.clear();
    input_.writes = Descriptor{-1};
}

bool KeptProcess::has_unread_input() const {
    pollfd input{.fd = input_.reads.number(), .events = POLLIN, .revents = 0};
    return poll(&input, 1, 0) > 0 && (input.revents & POLLIN) != 0;
}

std::string KeptProcess::read_output() { return read_piece_of(output_.reads); }

std::string KeptProcess::read_errors() { return read_piece_of(errors_.reads); }

void KeptProcess::wait(std::chrono::milliseconds longest) {
    // poll skips a descriptor below zero.
    std::array<pollfd, 3> pipes{{
        {.fd = output_.reads.number(), .events = POLLIN, .revents = 0},
        {.fd = errors_.reads.number(), .events = POLLIN, .revents = 0},
        {.fd = unwritten_.empty() ? -1 : input_.writes.number(), .events = POLLOUT, .revents = 0},
    }};
    // A process that has closed its output is about to end, and no pipe tells when.
    if (!output_.reads.is_open()) longest = std::min(longest, std::chrono::milliseconds{1});
    poll(pipes.data(), pipes.size(), static_cast<int>(longest.count()));
    write({});
}

std::optional<ProcessEnd> KeptProcess::end() const {
    siginfo_t info{};
    if (waitid(P_PID, static_cast<id_t>(id_), &info, WEXITED | WNOHANG | WNOWAIT) != 0 ||
        info.si_pid == 0 || info.si_code == CLD_STOPPED)
        return std::nullopt;
    return ProcessEnd{.is_by_signal = info.si_code != CLD_EXITED, .number = info.si_status};
}

}  // namespace bezant::cli
