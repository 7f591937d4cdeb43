// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/asio/awaitable.hpp>
#include <map>
#include <memory>
#include <string>

#include "class/class_host.hpp"
#include "cli/class/class_folder.hpp"
#include "system/http/http_service.hpp"

namespace bezant::cli {

class PhoneSocket;

/// Runs a class on one event loop, which must not run after this object's end.
class ClassServer {
public:
    /// Reads the class in this folder. Begins a new class if it has none.
    [[nodiscard]] static Result<std::unique_ptr<ClassServer>> open(
        const std::filesystem::path& folder);

    [[nodiscard]] web::Room& room() { return host_.room(); }
    [[nodiscard]] bool is_continued() const { return is_continued_; }
    /// Gives the addresses at which students may reach this machine, the most likely first.
    void set_addresses(std::function<std::vector<std::string>()> addresses) {
        addresses_ = std::move(addresses);
    }

    /// Continues a connection as the WebSocket of a phone, until it ends.
    [[nodiscard]] boost::asio::awaitable<void> serve_phone(
        boost::beast::tcp_stream stream, system::UpgradeRequest request,
        std::shared_ptr<system::Connections> connections);
    /// Answers a request of the wall (page::Wall). The caller has checked who sends it.
    [[nodiscard]] web::Reply answer_wall(std::string_view method, std::string_view target,
                                         std::string_view body);
    /// Lets time pass until a file cannot be written, and returns that error.
    [[nodiscard]] boost::asio::awaitable<Error> run();

private:
    ClassServer(ClassFolder folder, std::optional<web::ClassState> kept);

    [[nodiscard]] Result<void> step(Duration passed);

    ClassFolder folder_;
    bool is_continued_;
    web::ClassHost host_;
    std::function<std::vector<std::string>()> addresses_ = [] {
        return std::vector<std::string>{};
    };
    std::map<web::ConnectionId, std::weak_ptr<PhoneSocket>> sockets_;
    std::optional<Error> failure_;
};

}  // namespace bezant::cli
