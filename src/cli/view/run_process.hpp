// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/asio/awaitable.hpp>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cli/view/run_worker.hpp"
#include "system/os/process.hpp"

namespace bezant::cli {

/// How the process of each run is started.
struct RunOrder {
    std::vector<std::string> command;  ///< of a program that calls work_on_run
    Briefing briefing;
};

/// A run in a child process. So it can be cancelled at any point of its work, and neither its time,
/// its memory nor its failure harms the server.
class RunProcess {
public:
    /// Starts the process, and returns at once.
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
    [[nodiscard]] boost::asio::awaitable<web::Reply> receive_reply();
    void end_with(web::Reply last_word);

    std::optional<system::Process> process_;
    web::Reply last_word_;      ///< what every request gets once there is no process
    std::size_t requests_ = 0;  ///< that have come
    std::size_t replies_ = 0;   ///< that they have got
};

}  // namespace bezant::cli
