// SPDX-License-Identifier: Apache-2.0
#include "cli/view/view_server.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <spawn.h>
#include <sys/utsname.h>
#include <unistd.h>

#include <array>
#include <boost/asio/signal_set.hpp>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <string>
#include <utility>

#include "system/http/listen.hpp"

// POSIX has this variable, but names no header that declares it.
extern "C" char** environ;  // NOLINT(readability-redundant-declaration)

namespace bezant::cli {

namespace {

/// Opens the address in the browser of a desktop. Does nothing elsewhere, or if that fails: the
/// address is printed anyway.
void open_browser(const std::string& address) {
    utsname system{};
    const bool is_mac = uname(&system) == 0 && std::string_view{system.sysname} == "Darwin";
    const bool has_display =
        std::getenv("DISPLAY") != nullptr || std::getenv("WAYLAND_DISPLAY") != nullptr;
    if (!is_mac && !has_display) return;
    std::string program = is_mac ? "open" : "xdg-open";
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
    return system::listen_in_clear(loop, loopback(view_port_default), false) ? view_port_default
                                                                             : 0;
}

}  // namespace

Result<std::unique_ptr<system::HttpServer>> start_page_server(
    boost::asio::io_context& loop, std::unique_ptr<system::HttpService> site,
    const ViewOptions& options, system::HttpServerOptions limits) {
    limits.addresses = {loopback(port_for(loop, options))};
    auto server = system::HttpServer::start(loop, std::move(site), limits);
    if (!server)
        return unexpected(
            environment_error(server.error().what, "choose another port with --view-port"));
    const std::string address =
        fmt::format("http://127.0.0.1:{}/{}", (*server)->addresses().front().port, options.path);
    fmt::print("Bezant shows the network at {}\nPress Ctrl+C to end.\n", address);
    std::fflush(stdout);
    open_browser(address);
    return *std::move(server);
}

Result<void> serve_page(std::unique_ptr<system::HttpService> site, const ViewOptions& options,
                        std::size_t body_bytes_max) {
    boost::asio::io_context loop;
    boost::asio::signal_set signals{loop, SIGINT, SIGTERM};
    const auto server = start_page_server(loop, std::move(site), options,
                                          {.addresses = {}, .body_bytes_max = body_bytes_max});
    if (!server) return unexpected(server.error());
    signals.async_wait([&](const boost::system::error_code&, int) { loop.stop(); });
    loop.run();
    return {};
}

Result<std::unique_ptr<PageThread>> PageThread::start(std::unique_ptr<system::HttpService> site,
                                                      const ViewOptions& options) {
    std::unique_ptr<PageThread> page{new PageThread};
    auto server = start_page_server(page->loop_, std::move(site), options);
    if (!server) return unexpected(server.error());
    page->server_ = *std::move(server);
    page->thread_ = std::thread{[&loop = page->loop_] { loop.run(); }};
    return page;
}

PageThread::~PageThread() {
    loop_.stop();
    if (thread_.joinable()) thread_.join();
}

}  // namespace bezant::cli
