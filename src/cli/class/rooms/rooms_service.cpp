// SPDX-License-Identifier: Apache-2.0
#include "cli/class/rooms/rooms_service.hpp"

#include <fmt/format.h>

#include <boost/beast/websocket/rfc6455.hpp>

#include "cli/class/phone_socket.hpp"
#include "cli/class/rooms/room_worker.hpp"
#include "system/http/access.hpp"
#include "system/wall_clock.hpp"
#include "web/api/failure_json.hpp"
#include "web/api/target.hpp"

namespace bezant::cli {

namespace {

constexpr std::string_view making_path = "/api/rooms";
constexpr std::string_view join_prefix = "/join";
constexpr std::string_view wall_prefix = "/wall";
constexpr std::string_view lessons_prefix = "/lessons";

/// Errors of the server's disk name its paths, so only its log gets them.
web::Reply room_failure(const Error& error) {
    if (error.where.empty()) return web::failure_reply(503, error);
    log_of_rooms(to_text(error));
    return web::failure_reply(500, environment_error(phrase("The server cannot use its folder"),
                                                     phrase("Tell the person who runs it")));
}

/// Tells a phone why it cannot join, as a room does.
boost::asio::awaitable<void> deny_phone(std::shared_ptr<PhoneSocket> socket,
                                        system::UpgradeRequest request, Error why) {
    const bool is_accepted = co_await socket->accept(std::move(request));
    if (!is_accepted) co_return;
    json::array items;
    items.push_back(web::failure_item("denied", why));
    socket->send(json_text(items));
    socket->close();
}

class RoomsService final : public system::HttpService {
public:
    RoomsService(Rooms& rooms, const ClassPages& pages) : rooms_(rooms), pages_(pages) {}

    [[nodiscard]] std::optional<system::HttpResponse> refuse(
        const system::RequestHead& head) const override {
        if (head.method == "GET" || head.method == "POST") return std::nullopt;
        return system::HttpResponse{
            .status = 405, .body = "only GET and POST are allowed\n", .allow = "GET, POST"};
    }

    boost::asio::awaitable<system::HttpResponse> answer(const system::RequestHead& head,
                                                        std::string_view body) override {
        const std::string_view path = web::path_of(head.target);
        if (path == making_path && head.method == "POST") co_return class_response(make(head));
        if (!path.starts_with("/wall/api/")) co_return page_at(path);
        web::Reply reply = co_await answer_wall(head, body);
        co_return class_response(std::move(reply));
    }

    [[nodiscard]] bool is_upgrade(const system::UpgradeRequest& request) const override {
        return web::path_of(request.target()) == "/join/cable" &&
               boost::beast::websocket::is_upgrade(request);
    }
    boost::asio::awaitable<void> upgrade(
        boost::beast::tcp_stream stream, system::UpgradeRequest request,
        std::shared_ptr<system::Connections> connections) override {
        const auto process =
            process_for_phone(std::string{web::parameter_of(request.target(), "code")});
        if (process) co_return (*process)->hand_over(std::move(stream), request);
        auto socket = std::make_shared<PhoneSocket>(std::move(stream), std::move(connections));
        co_await deny_phone(std::move(socket), std::move(request), process.error());
    }

private:
    [[nodiscard]] Result<std::shared_ptr<RoomProcess>> process_for_phone(const std::string& code) {
        if (rooms_.has(code)) return rooms_.process_of(code);
        return unexpected(
            input_error(phrase("No class has this code"), phrase("Read it on the wall")));
    }

    [[nodiscard]] system::HttpResponse page_at(std::string_view path) const {
        if (path == join_prefix || path == wall_prefix || path == lessons_prefix)
            return {.status = 308,
                    .more_headers = {{"Location", fmt::format("{}/", path.substr(1))}}};
        auto file = pages_.file("rooms", path);
        if (!file && path.starts_with(join_prefix))
            file = pages_.file("phone", path.substr(join_prefix.size()));
        if (!file && path.starts_with(wall_prefix))
            file = pages_.file("wall", path.substr(wall_prefix.size()));
        if (!file && path.starts_with(lessons_prefix))
            file = pages_.lessons_file(path.substr(lessons_prefix.size()));
        return file
                   ? *std::move(file)
                   : system::HttpResponse{.status = 404, .body = "there is nothing at this path\n"};
    }

    [[nodiscard]] web::Reply make(const system::RequestHead& head) {
        const auto password = rooms_.password();
        if (!password) return room_failure(password.error());
        const auto given = system::user_and_password_in(head.authorization.value_or(""));
        if (!given || !system::equal_in_constant_time(*given, "teacher:" + *password))
            return web::failure_reply(403,
                                      input_error(phrase("This is not the password"),
                                                  phrase("Ask the person who runs this server")));
        const auto made = rooms_.make(system::time_of_day());
        if (!made) return room_failure(made.error());
        return {.body = json_text(json::object{{"code", made->code}, {"secret", made->secret}})};
    }

    boost::asio::awaitable<web::Reply> answer_wall(const system::RequestHead& head,
                                                   std::string_view body) {
        constexpr std::string_view scheme = "Bearer ";
        const std::string_view given = head.authorization.value_or("");
        const auto code = given.starts_with(scheme)
                              ? rooms_.unlock(given.substr(scheme.size()), system::time_of_day())
                              : std::nullopt;
        if (!code) {
            co_return web::failure_reply(
                403, input_error(phrase("This link opens no class"),
                                 phrase("Use the whole secret link. If it is whole, "
                                        "the class was deleted, or has expired")));
        }
        const std::string_view target = head.target.substr(wall_prefix.size());
        if (web::path_of(target) == "/api/room") co_return answer_about(*code, head.method, body);
        const auto process = rooms_.process_of(*code);
        if (!process) co_return room_failure(process.error());
        co_return co_await (*process)->ask(head.method, target, body);
    }

    /// Tells when a class expires, or deletes it.
    [[nodiscard]] web::Reply answer_about(const std::string& code, std::string_view method,
                                          std::string_view body) {
        const json::object about{
            {"code", code},
            {"expires", rooms_.expiry_of(code).microseconds / seconds(1).microseconds}};
        if (method == "GET") return {.body = json_text(about)};
        if (text_in(json_or_null(body), "kind") != "delete")
            return web::failure_reply(
                400, input_error("There is no such command", "Send the kind \"delete\""));
        if (const auto removed = rooms_.remove(code); !removed)
            return room_failure(removed.error());
        return {.body = json_text(about)};
    }

    Rooms& rooms_;
    const ClassPages& pages_;
};

}  // namespace

std::unique_ptr<system::HttpService> rooms_service(Rooms& rooms, const ClassPages& pages) {
    return std::make_unique<RoomsService>(rooms, pages);
}

}  // namespace bezant::cli
