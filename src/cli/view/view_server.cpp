// SPDX-License-Identifier: Apache-2.0
#include "cli/view/view_server.hpp"

#include <fmt/format.h>

#include <boost/asio/signal_set.hpp>
#include <csignal>
#include <cstdio>
#include <string>
#include <utility>

#include "system/http/listen.hpp"
#include "system/os/process.hpp"

namespace bezant::cli {

namespace {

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
    system::open_browser(address);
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
