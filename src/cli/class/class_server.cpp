// SPDX-License-Identifier: Apache-2.0
#include "cli/class/class_server.hpp"

#include <boost/asio/this_coro.hpp>

#include "cli/class/phone_socket.hpp"
#include "system/entropy.hpp"
#include "system/http/as_result.hpp"
#include "system/wall_clock.hpp"
#include "web/api/target.hpp"

namespace bezant::cli {

namespace {

constexpr std::chrono::milliseconds class_step{20};

}  // namespace

ClassServer::ClassServer(ClassFolder folder, std::optional<web::ClassState> kept)
    : folder_(std::move(folder)),
      is_continued_(kept.has_value()),
      host_(kept ? *std::move(kept) : web::new_class(system::random_bytes<Hash256>()),
            system::random_bytes<Hash256>()) {}

Result<std::unique_ptr<ClassServer>> ClassServer::open(const std::filesystem::path& folder) {
    auto opened = ClassFolder::open(folder);
    if (!opened) return unexpected(opened.error());
    auto kept = opened->state();
    if (!kept) return unexpected(kept.error());
    std::unique_ptr<ClassServer> server{new ClassServer{*std::move(opened), *std::move(kept)}};
    if (auto done = server->folder_.replay(server->room()); !done) return unexpected(done.error());
    if (auto done = server->step({}); !done) return unexpected(done.error());
    return server;
}

boost::asio::awaitable<void> ClassServer::serve_phone(
    boost::beast::tcp_stream stream, system::UpgradeRequest request,
    std::shared_ptr<system::Connections> connections) {
    const auto socket = std::make_shared<PhoneSocket>(std::move(stream), std::move(connections));
    const bool is_accepted = co_await socket->accept(std::move(request));
    if (!is_accepted) co_return;
    const web::ConnectionId id = room().open();
    sockets_[id] = socket;
    std::function<bool(std::string_view)> take = [this, id](std::string_view frame) {
        room().receive(id, frame);
        return room().is_seated(id);
    };
    co_await socket->read(std::move(take));
    room().close(id);
    socket->close();
}

// The wall hears only of what is on the disk, so a later program continues what it shows.
web::Reply ClassServer::answer_wall(std::string_view method, std::string_view target,
                                    std::string_view body) {
    const std::string_view path = web::path_of(target);
    if (method == "POST" && path == "/api/class")
        if (auto done = room().command(json_or_null(body), system::time_of_day()); !done)
            return web::failure_reply(400, done.error());
    if (auto done = step({}); !done) return web::failure_reply(500, done.error());
    if (path != "/api/class") return host_.answer(target);
    web::page::Wall wall = room().wall();
    wall.addresses = addresses_();
    return {.body = page_text(wall)};
}

Result<void> ClassServer::step(Duration passed) {
    if (failure_) return unexpected(*failure_);
    web::RoomOutput output = host_.advance(passed);
    if (auto written = folder_.write(output); !written) {
        failure_ = written.error();
        return written;
    }
    const auto socket_of = [&](web::ConnectionId id) {
        const auto found = sockets_.find(id);
        return found == sockets_.end() ? nullptr : found->second.lock();
    };
    for (auto& [id, frame] : output.frames)
        if (const auto socket = socket_of(id)) socket->send(std::move(frame));
    for (const web::ConnectionId id : output.closed) {
        if (const auto socket = socket_of(id)) socket->close();
        sockets_.erase(id);
    }
    return {};
}

boost::asio::awaitable<Error> ClassServer::run() {
    boost::asio::steady_timer timer{co_await boost::asio::this_coro::executor};
    auto last = std::chrono::steady_clock::now();
    while (true) {
        timer.expires_after(class_step);
        co_await timer.async_wait(system::as_result);
        const auto now = std::chrono::steady_clock::now();
        const auto passed = std::chrono::duration_cast<std::chrono::microseconds>(now - last);
        last = now;
        if (auto done = step(microseconds(passed.count())); !done) co_return done.error();
    }
}

}  // namespace bezant::cli
