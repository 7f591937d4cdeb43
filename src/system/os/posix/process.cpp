// SPDX-License-Identifier: Apache-2.0
#include "system/os/process.hpp"

#include <fcntl.h>
#include <poll.h>
#include <spawn.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <tuple>
#include <utility>

// POSIX has this variable, but names no header that declares it.
extern "C" char** environ;  // NOLINT(readability-redundant-declaration)

namespace bezant::system {

namespace {

/// The keeper leads the process group of a kept child, and kills it when a pipe from this process
/// closes. It survives signals that the child sends to its group. It reads the child's id, because
/// a wrapper such as `timeout` leads a group of its own.
constexpr const char* keeper_script =
    "trap '' HUP INT QUIT TERM TSTP TTIN TTOU; read id; read _; kill -s KILL -- ${id:+-$id} 0";

/// Returns a copy that no child inherits, and that is none of the standard streams.
File private_copy_of(int descriptor) {
    return File{fcntl(descriptor, F_DUPFD_CLOEXEC, STDERR_FILENO + 1)};
}

struct Pipe {
    File reads;
    File writes;

    /// Opens both ends, of which ours does not block. A failure sets errno.
    bool open(File Pipe::* ours) {
        std::array<int, 2> ends{};
        if (pipe(ends.data()) != 0) return false;
        reads = private_copy_of(File{ends[0]}.descriptor());
        writes = private_copy_of(File{ends[1]}.descriptor());
        return reads.is_open() && writes.is_open() &&
               fcntl((this->*ours).descriptor(), F_SETFL, O_NONBLOCK) == 0;
    }

    /// Reads what the pipe has now, and closes it at its end.
    std::string read_piece() {
        if (!reads.is_open()) return {};
        std::array<char, 65'536> bytes;
        const ssize_t count = read(reads.descriptor(), bytes.data(), bytes.size());
        if (count > 0) return {bytes.data(), static_cast<std::size_t>(count)};
        if (count == 0 || (errno != EAGAIN && errno != EINTR)) reads = File{};
        return {};
    }
};

/// Lets a child inherit only its standard streams, although Asio opens sockets without FD_CLOEXEC.
/// Returns the flag that posix_spawn needs for this.
int close_other_files([[maybe_unused]] posix_spawn_file_actions_t& files) {
#ifdef POSIX_SPAWN_CLOEXEC_DEFAULT
    return POSIX_SPAWN_CLOEXEC_DEFAULT;
#else
    std::error_code error;
    for (const auto& entry : std::filesystem::directory_iterator{"/proc/self/fd", error}) {
        const int descriptor = std::stoi(entry.path().filename().string());
        if (descriptor > STDERR_FILENO) posix_spawn_file_actions_addclose(&files, descriptor);
    }
    return 0;
#endif
}

/// Starts a program with these standard streams, of which -1 is the null device. It joins the
/// group, or leads a new one if that is 0. It inherits no ignored and no blocked signal.
Result<pid_t, int> spawn_program(std::vector<std::string> words, const std::array<int, 3>& streams,
                                 pid_t group) {
    posix_spawn_file_actions_t files{};
    posix_spawn_file_actions_init(&files);
    for (int target = 0; const int source : streams) {
        if (source >= 0) {
            posix_spawn_file_actions_adddup2(&files, source, target++);
        } else {
            posix_spawn_file_actions_addopen(&files, target++, "/dev/null", O_RDWR, 0);
        }
    }
    posix_spawnattr_t attributes{};
    posix_spawnattr_init(&attributes);
    posix_spawnattr_setpgroup(&attributes, group);
    sigset_t signals;
    sigfillset(&signals);
    posix_spawnattr_setsigdefault(&attributes, &signals);
    sigemptyset(&signals);
    posix_spawnattr_setsigmask(&attributes, &signals);
    const int flags = POSIX_SPAWN_SETPGROUP | POSIX_SPAWN_SETSIGDEF | POSIX_SPAWN_SETSIGMASK |
                      close_other_files(files);
    posix_spawnattr_setflags(&attributes, static_cast<std::int16_t>(flags));

    std::vector<char*> arguments;
    for (std::string& word : words) arguments.push_back(word.data());
    arguments.push_back(nullptr);
    pid_t id = 0;
    const int error =
        posix_spawnp(&id, arguments.front(), &files, &attributes, arguments.data(), environ);
    posix_spawnattr_destroy(&attributes);
    posix_spawn_file_actions_destroy(&files);
    if (error != 0) return unexpected(error);
    return id;
}

/// Kills a child and the group that it leads, unless another part of this process has reaped it.
void kill_and_reap(pid_t child) {
    siginfo_t info{};
    if (child == 0 ||
        waitid(P_PID, static_cast<id_t>(child), &info, WEXITED | WNOHANG | WNOWAIT) != 0)
        return;
    kill(-child, SIGKILL);
    kill(child, SIGKILL);
    while (waitpid(child, nullptr, 0) < 0 && errno == EINTR) {
    }
}

std::string signal_with_cause(int number) {
    constexpr auto known = std::to_array<std::pair<int, std::string_view>>({
        {SIGSEGV, "SIGSEGV (a wrong pointer or index, or a recursion without end)"},
        {SIGBUS, "SIGBUS (a wrong pointer)"},
        {SIGABRT, "SIGABRT (an exception that nobody caught, or a failed assertion)"},
        {SIGFPE, "SIGFPE (a division by zero)"},
        {SIGILL, "SIGILL (an illegal instruction, as after a missing return)"},
        {SIGTRAP, "SIGTRAP (a breakpoint or a failed check)"},
        {SIGKILL, "SIGKILL (perhaps for using too much memory)"},
        {SIGTERM, "SIGTERM"},
        {SIGINT, "SIGINT"},
        {SIGPIPE, "SIGPIPE"},
    });
    for (const auto& [signal, text] : known)
        if (signal == number) return std::string{text};
    return std::to_string(number);
}

}  // namespace

std::string explanation_of(ProcessEnd end) {
    return end.is_by_signal ? "by the signal " + signal_with_cause(end.number)
                            : "with exit code " + std::to_string(end.number);
}

struct Process::State {
    // This process also keeps the reading ends of these two, so that no write raises SIGPIPE.
    Pipe to_keeper;
    Pipe input;
    Pipe output;
    Pipe errors;
    std::string unwritten;
    // Both are reaped only by the destructor, so that no other process can get their ids.
    pid_t keeper = 0;
    pid_t id = 0;

    /// A failure sets errno.
    bool open_streams(const ProcessOptions& options) {
        if (options.shares_errors) errors.writes = private_copy_of(STDERR_FILENO);
        if (!input.open(&Pipe::writes)) return false;
        if (options.output_file.empty())
            return output.open(&Pipe::reads) &&
                   (options.shares_errors || errors.open(&Pipe::reads));
        const File file{open(options.output_file.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC,
                             S_IRUSR | S_IWUSR)};
        if (!file.is_open()) return false;
        output.writes = private_copy_of(file.descriptor());
        errors.writes = private_copy_of(file.descriptor());
        return errors.writes.is_open();
    }

    Result<void, int> start_keeper() {
        std::signal(SIGCHLD, SIG_DFL);  // if it were ignored, the system would drop exit codes
        if (!to_keeper.open(&Pipe::writes)) return unexpected(errno);
        const auto started = spawn_program({"/bin/sh", "-c", keeper_script},
                                           {to_keeper.reads.descriptor(), -1, -1}, 0);
        if (!started) return unexpected(started.error());
        keeper = *started;
        return {};
    }
};

Process::Process() : state_(std::make_unique<State>()) {}
Process::Process(Process&& other) noexcept = default;

Result<Process, int> Process::start(const ProcessOptions& options) {
    Process process;
    State& state = *process.state_;
    if (!state.open_streams(options)) return unexpected(errno);
    if (options.is_kept) {
        if (const auto kept = state.start_keeper(); !kept) return unexpected(kept.error());
    }
    const File output = std::move(state.output.writes);
    const File errors = std::move(state.errors.writes);
    const auto started = spawn_program(
        options.command, {state.input.reads.descriptor(), output.descriptor(), errors.descriptor()},
        state.keeper);
    if (!started) return unexpected(started.error());
    state.id = *started;
    if (!options.output_file.empty()) state.input.reads = File{};
    const std::string line = std::to_string(state.id) + '\n';
    if (options.is_kept && !write_all(state.to_keeper.writes.descriptor(), as_bytes(line)))
        return unexpected(errno);
    return process;
}

Process::~Process() {
    if (!state_) return;
    kill_and_reap(state_->id);
    kill_and_reap(state_->keeper);
}

void Process::write(std::string_view bytes) {
    std::string& unwritten = state_->unwritten;
    unwritten += bytes;
    if (unwritten.empty()) return;
    const ssize_t count =
        ::write(state_->input.writes.descriptor(), unwritten.data(), unwritten.size());
    if (count > 0) unwritten.erase(0, static_cast<std::size_t>(count));
}

void Process::close_input() {
    state_->unwritten.clear();
    state_->input.writes = File{};
}

bool Process::has_unread_input() const {
    pollfd input{.fd = state_->input.reads.descriptor(), .events = POLLIN, .revents = 0};
    return poll(&input, 1, 0) > 0 && (input.revents & POLLIN) != 0;
}

std::string Process::read_output() { return state_->output.read_piece(); }

std::string Process::read_errors() { return state_->errors.read_piece(); }

bool Process::wait(std::chrono::milliseconds longest) {
    // poll skips a descriptor below zero.
    const int input = state_->unwritten.empty() ? -1 : state_->input.writes.descriptor();
    std::array<pollfd, 3> pipes{{
        {.fd = state_->output.reads.descriptor(), .events = POLLIN, .revents = 0},
        {.fd = state_->errors.reads.descriptor(), .events = POLLIN, .revents = 0},
        {.fd = input, .events = POLLOUT, .revents = 0},
    }};
    // A process that has closed its output is about to end, and no pipe tells when.
    if (!state_->output.reads.is_open()) longest = std::min(longest, std::chrono::milliseconds{1});
    const int ready = poll(pipes.data(), pipes.size(), static_cast<int>(longest.count()));
    write({});
    return ready > 0;
}

void Process::ask_to_end() {
    if (!end()) kill(state_->id, SIGTERM);
}

std::optional<ProcessEnd> Process::end() const {
    siginfo_t info{};
    if (waitid(P_PID, static_cast<id_t>(state_->id), &info, WEXITED | WNOHANG | WNOWAIT) != 0)
        return ProcessEnd{.number = -1};
    if (info.si_pid == 0 || info.si_code == CLD_STOPPED) return std::nullopt;
    return ProcessEnd{.is_by_signal = info.si_code != CLD_EXITED, .number = info.si_status};
}

int Process::id() const { return state_->id; }

File take_standard_stream(int descriptor) {
    File copy = private_copy_of(descriptor);
    const File nowhere{open("/dev/null", O_RDWR | O_CLOEXEC)};
    if (nowhere.is_open()) dup2(nowhere.descriptor(), descriptor);
    return copy;
}

void open_browser(const std::string& address) {
#ifdef __APPLE__
    const char* const program = "open";
#else
    const char* const program = "xdg-open";
    if (std::getenv("DISPLAY") == nullptr && std::getenv("WAYLAND_DISPLAY") == nullptr) return;
#endif
    std::ignore = spawn_program({program, address}, {-1, -1, -1}, 0);
}

}  // namespace bezant::system
