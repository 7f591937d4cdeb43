// SPDX-License-Identifier: Apache-2.0
#include "cli/class/rooms/room_process.hpp"

#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <fmt/format.h>
#include <array>
#include <boost/asio/local/stream_protocol.hpp>
#include <boost/asio/read.hpp>
#include <boost/asio/this_coro.hpp>
#include <boost/beast/core/basic_stream.hpp>
#include <cerrno>
#include <csignal>
#include <cstring>

#include "cli/class/rooms/parcel.hpp"
#include "cli/class/rooms/room_worker.hpp"
#include "cli/view/run_worker.hpp"
#include "system/http/as_result.hpp"

namespace bezant::cli {

namespace {

constexpr unsigned wall_requests_max = 8;
/// A process that is silent for this long hangs. A long class needs some seconds to read its
/// journals.
constexpr std::chrono::seconds wall_reply_wait_max{90};
/// So that a class that fails at once is not started by each try of each phone.
constexpr std::chrono::seconds room_restart_pause{3};

/// Drops what a child has inherited from the server: its signal handlers, and its sockets but this
/// one. Returns the socket's new number.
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

/// Reads a ReplyHead and its body. Returns nothing if the stream ends before.
template <class Stream>
boost::asio::awaitable<std::optional<web::Reply>> read_reply(Stream& stream) {
    ReplyHead head;
    const auto begun = co_await boost::asio::async_read(
        stream, boost::asio::buffer(&head, sizeof head), system::as_result);
    if (std::get<0>(begun)) co_return std::nullopt;
    web::Reply reply{.status = static_cast<unsigned>(head.status),
                     .form = static_cast<web::Reply::Form>(head.form)};
    reply.body.resize(head.body_bytes);
    const auto ended = co_await boost::asio::async_read(stream, boost::asio::buffer(reply.body),
                                                        system::as_result);
    if (std::get<0>(ended)) co_return std::nullopt;
    co_return reply;
}

}  // namespace

RoomProcess::RoomProcess(const std::filesystem::path& folder) : folder_(folder) {
    std::array<int, 2> ends{-1, -1};
    if (socketpair(AF_UNIX, SOCK_SEQPACKET, 0, ends.data()) == 0) process_ = fork();
    if (process_ == 0) work_on_room(leave_server(ends[1]), folder);
    if (process_ < 0) report(fmt::format("cannot start: {}", std::strerror(errno)));
    channel_ = ends[0];
    if (ends[1] >= 0) close(ends[1]);
}

void RoomProcess::report(std::string_view what) const {
    log_of_rooms(fmt::format("The class in {} {}", folder_.string(), what));
}

bool RoomProcess::is_running() {
    int status = 0;
    if (process_ <= 0 || waitpid(process_, &status, WNOHANG) != process_) return process_ > 0;
    if (WIFSIGNALED(status)) report(fmt::format("was ended by signal {}", WTERMSIG(status)));
    process_ = -1;
    return false;
}

bool RoomProcess::may_be_replaced() {
    return !is_running() && std::chrono::steady_clock::now() > started_at_ + room_restart_pause;
}

void RoomProcess::kill_process() {
    if (channel_ >= 0) close(std::exchange(channel_, -1));
    if (process_ <= 0) return;
    kill(process_, SIGKILL);
    while (waitpid(process_, nullptr, 0) < 0 && errno == EINTR) {
    }
    process_ = -1;
}

void RoomProcess::hand_over(boost::beast::tcp_stream stream,
                            const system::UpgradeRequest& request) const {
    // Only releasing takes the socket out of this process's event loop, since it stays open.
    boost::system::error_code error;
    const int socket = stream.socket().release(error);
    if (error) return;
    const std::string_view key = request[boost::beast::http::field::sec_websocket_key];
    (void)send_parcel(channel_, json_text(json::object{{"key", key}}), socket);
    close(socket);
}

boost::asio::awaitable<web::Reply> RoomProcess::ask(std::string_view method,
                                                    std::string_view target,
                                                    std::string_view body) {
    std::string request =
        json_text(json::object{{"method", method}, {"target", target}, {"body", body}});
    if (request.size() > parcel_bytes_max || json_or_null(request).is_null())
        co_return web::failure_reply(
            400, input_error(phrase("This request is too long, or is not UTF-8"),
                             phrase("Reload the page")));
    if (waiting_ >= wall_requests_max)
        co_return web::failure_reply(
            503, environment_error(phrase("This class is busy with other requests"),
                                   phrase("Close its other walls")));
    ++waiting_;
    std::optional<web::Reply> reply = co_await exchange(std::move(request));
    --waiting_;
    if (reply) co_return *std::move(reply);
    co_return web::failure_reply(
        503, environment_error(
                 phrase("This class does not answer"),
                 phrase("The wall tries again. If this stays, the server's log says why")));
}

boost::asio::awaitable<std::optional<web::Reply>> RoomProcess::exchange(std::string request) {
    using Local = boost::asio::local::stream_protocol;
    const auto executor = co_await boost::asio::this_coro::executor;
    std::array<int, 2> ends{};
    if (socketpair(AF_UNIX, SOCK_STREAM, 0, ends.data()) != 0) co_return std::nullopt;
    boost::beast::basic_stream<Local> stream{executor, Local{}, ends[0]};
    const bool is_sent = send_parcel(channel_, request, ends[1]);
    close(ends[1]);
    if (!is_sent) co_return std::nullopt;
    const auto deadline = std::chrono::steady_clock::now() + wall_reply_wait_max;
    stream.expires_at(deadline);
    std::optional<web::Reply> reply = co_await read_reply(stream);
    if (!reply && std::chrono::steady_clock::now() >= deadline && is_running()) {
        report("hangs, and is ended");
        kill_process();
    }
    co_return reply;
}

}  // namespace bezant::cli
