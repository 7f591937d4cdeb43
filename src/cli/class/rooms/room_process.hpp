// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <sys/types.h>

#include <boost/asio/awaitable.hpp>
#include <chrono>
#include <filesystem>
#include <memory>
#include <optional>
#include <string_view>

#include "system/http/http_service.hpp"
#include "web/run_reply.hpp"

namespace bezant::cli {

/// A class in a child process, so that neither its time, its memory nor its failure harms the
/// other classes. The process ends when it notices that this one has gone.
class RoomProcess {
public:
    /// Forks the process. The calling process must have no other thread.
    explicit RoomProcess(const std::filesystem::path& folder);
    RoomProcess(const RoomProcess&) = delete;
    RoomProcess& operator=(const RoomProcess&) = delete;
    ~RoomProcess() { kill_process(); }

    [[nodiscard]] bool is_running();
    /// Whether it has ended, and long enough ago that another one may be started.
    [[nodiscard]] bool may_be_replaced();
    /// Kills the process, and waits for its end.
    void kill_process();

    /// Gives a phone's connection away to the process. If that fails, the connection is closed, and
    /// the phone tries again.
    void hand_over(boost::beast::tcp_stream stream, const system::UpgradeRequest& request) const;
    /// Passes on a request of the wall. This object and the arguments must exist until the reply is
    /// there.
    [[nodiscard]] boost::asio::awaitable<web::Reply> ask(std::string_view method,
                                                         std::string_view target,
                                                         std::string_view body);

private:
    [[nodiscard]] boost::asio::awaitable<std::optional<web::Reply>> exchange(std::string request);

    void report(std::string_view what) const;

    std::filesystem::path folder_;
    pid_t process_ = -1;
    int channel_ = -1;
    std::chrono::steady_clock::time_point started_at_ = std::chrono::steady_clock::now();
    unsigned waiting_ = 0;  ///< requests of the wall
};

}  // namespace bezant::cli
