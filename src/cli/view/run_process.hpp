// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <sys/types.h>

#include <boost/asio/awaitable.hpp>
#include <boost/asio/read.hpp>
#include <cstddef>
#include <optional>
#include <string_view>

#include "cli/view/run_worker.hpp"
#include "system/http/as_result.hpp"

namespace bezant::cli {

/// Drops what a child has inherited from the server: its signal handlers, and its sockets but this
/// one. Returns the socket's new number.
[[nodiscard]] int leave_server(int socket);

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

/// A run in a child process. So it can be cancelled at any point of its work, and neither its time,
/// its memory nor its failure harms the server.
class RunProcess {
public:
    /// Forks the process, and returns at once. The calling process must have no other thread.
    explicit RunProcess(const RunOrder& order);
    RunProcess(const RunProcess&) = delete;
    RunProcess& operator=(const RunProcess&) = delete;
    ~RunProcess() { cancel(); }

    /// Passes a request on, after those that came before it are answered. The first one builds the
    /// run, as in a RunHost. This object and the arguments must exist until the reply is there.
    [[nodiscard]] boost::asio::awaitable<web::Reply> ask(std::string_view target,
                                                         std::string_view body);

    /// Kills the process. Requests that wait for it get a failure.
    void cancel();

private:
    [[nodiscard]] boost::asio::awaitable<std::optional<web::Reply>> exchange(
        std::string_view target, std::string_view body) const;
    /// Kills the process and waits for it. Returns its status, as waitpid gives it.
    int end_process() const;
    [[nodiscard]] web::Reply reply_after_loss(int status) const;

    pid_t process_ = 0;
    int socket_ = -1;
    std::size_t memory_bytes_max_;
    std::optional<web::Reply> last_word_;  ///< what every request gets once there is no process
    std::size_t requests_ = 0;             ///< that have come
    std::size_t replies_ = 0;              ///< that they have got
};

}  // namespace bezant::cli
