// SPDX-License-Identifier: Apache-2.0
#include "cli/view/run_process.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <boost/asio/local/stream_protocol.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/this_coro.hpp>
#include <boost/asio/write.hpp>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstring>
#include <utility>

#include "study/report/text_style.hpp"
#include "system/http/as_result.hpp"

namespace bezant::cli {

namespace {

namespace asio = boost::asio;

/// How many requests may wait for one run, and how often each looks whether it is its turn.
constexpr std::size_t waiting_requests_max = 16;
constexpr std::chrono::milliseconds turn_interval{5};

web::Reply reply_without_process() {
    return web::failure_reply(
        503, environment_error(fmt::format("the run cannot start: {}", std::strerror(errno)),
                               "end other programs, and try again"));
}

}  // namespace

int leave_server(int socket) {
    constexpr int only_socket = STDERR_FILENO + 1;
    std::signal(SIGINT, SIG_DFL);
    std::signal(SIGTERM, SIG_DFL);
    dup2(socket, only_socket);
    // POSIX has no call that closes them all. The server's descriptors are the lowest ones.
    constexpr int descriptors_max = 4'096;
    for (int other = only_socket + 1; other < descriptors_max; ++other) close(other);
    return only_socket;
}

RunProcess::RunProcess(const RunOrder& order) : memory_bytes_max_(order.memory_bytes_max) {
    std::array<int, 2> ends{};
    if (socketpair(AF_UNIX, SOCK_STREAM, 0, ends.data()) != 0) {
        last_word_ = reply_without_process();
        return;
    }
    socket_ = ends[0];
    process_ = fork();
    if (process_ == 0) work_on_run(leave_server(ends[1]), order);
    if (process_ < 0) {
        last_word_ = reply_without_process();
        close(socket_);
    }
    close(ends[1]);
}

asio::awaitable<web::Reply> RunProcess::ask(std::string_view target, std::string_view body) {
    if (requests_ - replies_ >= waiting_requests_max) {
        const Error busy =
            environment_error("this run is busy with other requests", "try again later");
        co_return web::failure_reply(503, busy);
    }
    const std::size_t turn = requests_++;
    asio::steady_timer timer{co_await asio::this_coro::executor};
    while (replies_ < turn) {
        timer.expires_after(turn_interval);
        co_await timer.async_wait(system::as_result);
    }
    std::optional<web::Reply> reply;
    if (!last_word_) reply = co_await exchange(target, body);
    ++replies_;
    if (reply) co_return *std::move(reply);
    if (!last_word_) last_word_ = reply_after_loss(end_process());
    co_return *last_word_;
}

/// Returns nothing if the process ends before it has replied.
asio::awaitable<std::optional<web::Reply>> RunProcess::exchange(std::string_view target,
                                                                std::string_view body) const {
    // The stream closes a descriptor of its own, so cancel() can close the first at any time.
    asio::local::stream_protocol::socket stream{co_await asio::this_coro::executor};
    boost::system::error_code error;
    stream.assign(asio::local::stream_protocol{}, fcntl(socket_, F_DUPFD_CLOEXEC, 0), error);
    if (error) co_return std::nullopt;
    const RequestSizes sizes{.target = target.size(), .body = body.size()};
    const std::array<asio::const_buffer, 3> request{asio::buffer(&sizes, sizeof sizes),
                                                    asio::buffer(target), asio::buffer(body)};
    const auto sent = co_await asio::async_write(stream, request, system::as_result);
    if (std::get<0>(sent)) co_return std::nullopt;
    co_return co_await read_reply(stream);
}

void RunProcess::cancel() {
    if (last_word_) return;
    (void)end_process();
    last_word_ = web::failure_reply(410, input_error("this run was cancelled", "reload the page"));
}

int RunProcess::end_process() const {
    kill(process_, SIGKILL);
    close(socket_);
    int status = 0;
    while (waitpid(process_, &status, 0) < 0 && errno == EINTR) {
    }
    return status;
}

web::Reply RunProcess::reply_after_loss(int status) const {
    if (WIFEXITED(status) && WEXITSTATUS(status) == web::host_out_of_memory) {
        return web::failure_reply(
            400,
            input_error(
                fmt::format("this run needs more than the {} MB of memory that the page allows",
                            report::grouped(memory_bytes_max_ / 1'000'000)),
                "choose a smaller run, or simulate it without --view"));
    }
    return web::failure_reply(
        500, environment_error("this run has ended unexpectedly",
                               "the program's output in the terminal may say why"));
}

}  // namespace bezant::cli
