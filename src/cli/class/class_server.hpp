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

/// Runs a class on one event loop. It has two services, for two ports: students reach only the
/// phone's files and a WebSocket, and nothing that the wall can ask.
class ClassServer {
public:
    /// Reads the pages, and the class in this folder. Begins a new class if it has none.
    [[nodiscard]] static Result<std::unique_ptr<ClassServer>> open(
        const std::filesystem::path& folder);

    [[nodiscard]] web::Room& room() { return host_.room(); }
    [[nodiscard]] bool is_continued() const { return is_continued_; }
    /// Gives the addresses at which students may reach this machine, the most likely first.
    void set_addresses(std::function<std::vector<std::string>()> addresses) {
        addresses_ = std::move(addresses);
    }

    /// This object must outlive the services, and the event loop must not run after it.
    [[nodiscard]] std::unique_ptr<system::HttpService> phone_service();
    [[nodiscard]] std::unique_ptr<system::HttpService> wall_service();
    /// Lets time pass until a file cannot be written, and returns that error.
    [[nodiscard]] boost::asio::awaitable<Error> run();

private:
    class PhoneService;
    class WallService;
    using Files = std::map<std::string, std::string, std::less<>>;

    ClassServer(ClassFolder folder, Files files, std::optional<web::ClassState> kept);

    /// `side` is "phone" or "wall".
    [[nodiscard]] std::optional<system::HttpResponse> file(std::string_view side,
                                                           std::string_view path) const;
    [[nodiscard]] system::HttpResponse answer_wall(const system::RequestHead& head,
                                                   std::string_view body);
    [[nodiscard]] Result<void> step(Duration passed);

    ClassFolder folder_;
    Files files_;  ///< compressed, by name
    bool is_continued_;
    web::ClassHost host_;
    std::function<std::vector<std::string>()> addresses_;
    std::map<web::ConnectionId, std::weak_ptr<PhoneSocket>> sockets_;
    std::optional<Error> failure_;
};

}  // namespace bezant::cli
