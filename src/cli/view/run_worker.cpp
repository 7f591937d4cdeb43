// SPDX-License-Identifier: Apache-2.0
#include "cli/view/run_worker.hpp"

#include <poll.h>
#include <sys/socket.h>

#include <chrono>
#include <cstdlib>
#include <string>
#include <string_view>
#include <thread>
#include <utility>

#include "system/os/machine.hpp"

namespace bezant::cli {

namespace {

/// Ends the process if the server is gone or the memory is used up, whatever other threads do.
[[noreturn]] void watch_over_worker(int socket, std::size_t memory_bytes_max) {
    constexpr int interval_milliseconds = 50;
    pollfd hang_up{.fd = socket, .events = 0, .revents = 0};
    while (system::peak_memory_bytes() <= memory_bytes_max) {
        if (poll(&hang_up, 1, interval_milliseconds) > 0) std::_Exit(0);
    }
    std::_Exit(web::host_out_of_memory);
}

// A worker handles no signal, so these two fail only if the server is gone.
void receive_or_exit(int socket, void* buffer, std::size_t bytes) {
    for (std::size_t done = 0; done < bytes;) {
        const ssize_t count = recv(socket, static_cast<char*>(buffer) + done, bytes - done, 0);
        if (count <= 0) std::_Exit(0);
        done += static_cast<std::size_t>(count);
    }
}

void send_or_exit(int socket, const void* buffer, std::size_t bytes) {
    for (std::size_t done = 0; done < bytes;) {
        const ssize_t count =
            send(socket, static_cast<const char*>(buffer) + done, bytes - done, MSG_NOSIGNAL);
        if (count <= 0) std::_Exit(0);
        done += static_cast<std::size_t>(count);
    }
}

bool is_request_waiting(int socket) {
    pollfd request{.fd = socket, .events = POLLIN, .revents = 0};
    return poll(&request, 1, 0) != 0;
}

void answer_request(int socket, web::RunHost& host) {
    RequestSizes sizes;
    receive_or_exit(socket, &sizes, sizeof sizes);
    std::string text(sizes.target + sizes.body, ' ');
    receive_or_exit(socket, text.data(), text.size());
    const std::string_view request = text;
    const web::Reply reply =
        host.answer(request.substr(0, sizes.target), request.substr(sizes.target));
    const ReplyHead head{.status = reply.status,
                         .form = std::to_underlying(reply.form),
                         .body_bytes = reply.body.size()};
    send_or_exit(socket, &head, sizeof head);
    send_or_exit(socket, reply.body.data(), reply.body.size());
}

/// Simulates for a moment. Returns false if there is nothing more to simulate.
bool simulate_briefly(web::RunHost& host) {
    const auto until = std::chrono::steady_clock::now() + std::chrono::milliseconds{10};
    while (host.advance())
        if (std::chrono::steady_clock::now() >= until) return true;
    return false;
}

}  // namespace

void work_on_run(int socket, const RunOrder& order) noexcept {
    std::thread{watch_over_worker, socket, order.memory_bytes_max}.detach();
    web::RunHost host{order.loader};
    for (;;) {
        answer_request(socket, host);
        while (!is_request_waiting(socket) && simulate_briefly(host)) {
        }
    }
}

}  // namespace bezant::cli
