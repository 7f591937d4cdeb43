// SPDX-License-Identifier: Apache-2.0
#include "cli/common/view_server.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <spawn.h>
#include <unistd.h>

#include <array>
#include <boost/asio/signal_set.hpp>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <string>
#include <utility>

#include "cli/common/flag_values.hpp"
#include "system/http/listen.hpp"

namespace bezant::cli {

namespace {

constexpr std::uint16_t port_default = 7'390;

/// Opens the address in the browser of a desktop. Does nothing elsewhere, or if that fails: the
/// address is printed anyway.
void open_browser(const std::string& address) {
    if (std::getenv("DISPLAY") == nullptr && std::getenv("WAYLAND_DISPLAY") == nullptr) return;
    std::string program = "xdg-open";
    std::string argument = address;
    const std::array<char*, 3> words{program.data(), argument.data(), nullptr};
    posix_spawn_file_actions_t files;
    if (posix_spawn_file_actions_init(&files) != 0) return;
    posix_spawn_file_actions_addopen(&files, STDOUT_FILENO, "/dev/null", O_WRONLY, 0);
    posix_spawn_file_actions_addopen(&files, STDERR_FILENO, "/dev/null", O_WRONLY, 0);
    pid_t child = 0;
    posix_spawnp(&child, program.c_str(), &files, nullptr, words.data(), environ);
    posix_spawn_file_actions_destroy(&files);
}

NetworkAddress loopback(std::uint16_t port) {
    return {.host = ipv4_host(127, 0, 0, 1), .port = port};
}

/// The port to listen on: the chosen one, else the usual one if it is free, else any.
std::uint16_t port_for(boost::asio::io_context& loop, const ViewOptions& options) {
    if (options.port) return *options.port;
    return system::listen_in_clear(loop, loopback(port_default), false) ? port_default : 0;
}

/// Serves the page while the loop runs, prints its address and opens it.
Result<std::unique_ptr<system::HttpServer>> start_server(boost::asio::io_context& loop,
                                                         std::unique_ptr<system::HttpService> site,
                                                         const ViewOptions& options) {
    auto server = system::HttpServer::start(loop, std::move(site),
                                            {.addresses = {loopback(port_for(loop, options))}});
    if (!server)
        return unexpected(
            environment_error(server.error().what, "choose another port with --view-port"));
    const std::string address =
        fmt::format("http://127.0.0.1:{}/", (*server)->addresses().front().port);
    fmt::print("Bezant shows the network at {}\nPress Ctrl+C to end.\n", address);
    std::fflush(stdout);
    open_browser(address);
    return *std::move(server);
}

}  // namespace

void add_view_flags(CLI::App& app, ViewOptions& options) {
    app.add_flag("--view", options.on, "Show the network in a browser, and let you change it");
    app.add_option(
           "--view-port", options.port,
           fmt::format("Port of the page (default: {}, or any if that is taken)", port_default))
        ->option_text("PORT")
        ->check(allow_port_or_nothing());
}

Result<void> serve_page(std::unique_ptr<system::HttpService> site, const ViewOptions& options) {
    boost::asio::io_context loop;
    boost::asio::signal_set signals{loop, SIGINT, SIGTERM};
    const auto server = start_server(loop, std::move(site), options);
    if (!server) return unexpected(server.error());
    signals.async_wait([&](const boost::system::error_code&, int) { loop.stop(); });
    loop.run();
    return {};
}

Result<std::unique_ptr<PageThread>> PageThread::start(std::unique_ptr<system::HttpService> site,
                                                      const ViewOptions& options) {
    std::unique_ptr<PageThread> page{new PageThread};
    auto server = start_server(page->loop_, std::move(site), options);
    if (!server) return unexpected(server.error());
    page->server_ = *std::move(server);
    page->thread_ = std::jthread{[&loop = page->loop_] { loop.run(); }};
    return page;
}

PageThread::~PageThread() {
    loop_.stop();
    if (thread_.joinable()) thread_.join();
}

}  // namespace bezant::cli
