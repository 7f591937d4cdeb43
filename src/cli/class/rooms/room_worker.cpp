// SPDX-License-Identifier: Apache-2.0
#include "cli/class/rooms/room_worker.hpp"

#include <fmt/format.h>
#include <poll.h>
#include <unistd.h>

#include <array>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/local/stream_protocol.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>
#include <boost/asio/write.hpp>
#include <cstdio>
#include <cstdlib>

#include "cli/class/class_server.hpp"
#include "cli/class/rooms/parcel.hpp"
#include "cli/view/run_worker.hpp"
#include "system/http/as_result.hpp"
#include "system/os/machine.hpp"

namespace bezant::cli {

namespace {

namespace asio = boost::asio;

/// More than a class has seats, since a phone that comes back may still have its old socket.
constexpr std::size_t room_sockets_max = 400;
constexpr std::size_t room_memory_bytes_max = 1'000'000'000;
constexpr std::chrono::seconds room_idle_max{60};

[[noreturn]] void fail_room(const std::filesystem::path& folder, const Error& error) {
    log_of_rooms(fmt::format("The class in {} has failed: {}", folder.string(), to_text(error)));
    std::_Exit(1);
}

system::UpgradeRequest upgrade_with(const std::string& key) {
    using boost::beast::http::field;
    system::UpgradeRequest request{boost::beast::http::verb::get, "/cable", 11};
    request.set(field::host, "class");
    request.set(field::connection, "upgrade");
    request.set(field::upgrade, "websocket");
    request.set(field::sec_websocket_version, "13");
    request.set(field::sec_websocket_key, key);
    return request;
}

asio::awaitable<void> send_wall_reply(asio::local::stream_protocol::socket socket,
                                      web::Reply reply) {
    const ReplyHead head{.status = reply.status,
                         .form = std::to_underlying(reply.form),
                         .body_bytes = reply.body.size()};
    const std::array<asio::const_buffer, 2> parts{asio::buffer(&head, sizeof head),
                                                  asio::buffer(reply.body)};
    co_await asio::async_write(socket, parts, system::as_result);
}

class RoomWorker {
public:
    RoomWorker(asio::io_context& loop, ClassServer& server) : loop_(loop), server_(server) {}

    /// Returns when the server has gone.
    asio::awaitable<void> take_parcels(int channel) {
        asio::posix::stream_descriptor waiting{loop_, channel};
        for (pollfd next{.fd = channel, .events = POLLIN, .revents = 0};;) {
            // One parcel at a time, so that a flood of them leaves time for the phones.
            co_await asio::post(loop_, asio::use_awaitable);
            if (poll(&next, 1, 0) <= 0) {
                co_await waiting.async_wait(asio::posix::descriptor_base::wait_read,
                                            system::as_result);
                continue;
            }
            const auto parcel = receive_parcel(channel);
            if (!parcel) co_return;
            if (parcel->socket >= 0) take(json_or_null(parcel->text), parcel->socket);
        }
    }

    /// Returns when the class is idle. Ends the process if it needs too much memory.
    asio::awaitable<void> watch(std::filesystem::path folder) {
        asio::steady_timer timer{loop_};
        while (std::chrono::steady_clock::now() < used_at_ + room_idle_max) {
            timer.expires_after(std::chrono::seconds{1});
            co_await timer.async_wait(system::as_result);
            if (connections_->size() > 0) used_at_ = std::chrono::steady_clock::now();
            if (system::peak_memory_bytes() > room_memory_bytes_max)
                fail_room(folder, environment_error("it needs more than 1 GB", "delete it"));
        }
    }

private:
    void take(const json::value& request, int socket) {
        used_at_ = std::chrono::steady_clock::now();
        if (member_of(request, "method").is_string()) {
            web::Reply reply = server_.answer_wall(
                text_in(request, "method"), text_in(request, "target"), text_in(request, "body"));
            asio::co_spawn(
                loop_,
                send_wall_reply({loop_, asio::local::stream_protocol{}, socket}, std::move(reply)),
                asio::detached);
            return;
        }
        boost::beast::tcp_stream stream{loop_, asio::ip::tcp::v4(), socket};
        if (connections_->size() >= room_sockets_max && !connections_->evict_unauthorized()) return;
        asio::co_spawn(loop_,
                       server_.serve_phone(std::move(stream), upgrade_with(text_in(request, "key")),
                                           connections_),
                       asio::detached);
    }

    asio::io_context& loop_;
    ClassServer& server_;
    std::shared_ptr<system::Connections> connections_ = std::make_shared<system::Connections>();
    std::chrono::steady_clock::time_point used_at_ = std::chrono::steady_clock::now();
};

}  // namespace

void log_of_rooms(const std::string& line) { std::fputs((line + "\n").c_str(), stderr); }

// All that the class has said is written already, so the process may end at any moment.
void work_on_room(int channel, const std::filesystem::path& folder) noexcept {
    const auto server = ClassServer::open(folder);
    if (!server) fail_room(folder, server.error());
    asio::io_context loop{1};
    RoomWorker worker{loop, **server};
    const auto end = [](const std::exception_ptr& thrown) { std::_Exit(thrown ? 1 : 0); };
    asio::co_spawn(loop, worker.take_parcels(channel), end);
    asio::co_spawn(loop, worker.watch(folder), end);
    asio::co_spawn(loop, (*server)->run(), [&](const std::exception_ptr&, const Error& error) {
        fail_room(folder, error);
    });
    loop.run();
    std::_Exit(1);
}

}  // namespace bezant::cli
