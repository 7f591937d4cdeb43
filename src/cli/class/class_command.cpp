// SPDX-License-Identifier: Apache-2.0
// `bezant class`: the teacher's program.
#include <fmt/format.h>
#include <sys/resource.h>

#include <CLI/CLI.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/signal_set.hpp>
#include <csignal>

#include "cli/class/class_server.hpp"
#include "cli/class/own_addresses.hpp"
#include "cli/common/command.hpp"
#include "cli/common/commands.hpp"
#include "cli/common/failure.hpp"
#include "cli/common/flag_values.hpp"
#include "cli/view/flag_address.hpp"
#include "cli/view/view_server.hpp"
#include "system/http/endpoint.hpp"
#include "system/http/http_server.hpp"

namespace bezant::cli {

namespace {

/// Each phone has a WebSocket, and up to three connections while it loads.
constexpr std::size_t phone_connections_max = 900;

struct ClassOptions {
    std::string folder = "bezant-class";
    /// No other port is tried: at another address a browser has another key.
    std::string listen = "0.0.0.0:7391";
    std::string address;
    std::uint32_t simulated = 0;
    ViewOptions wall;
};

/// Some systems allow only 256 open files unless a program asks for more.
void allow_many_connections() {
    rlimit files{};
    if (getrlimit(RLIMIT_NOFILE, &files) != 0) return;
    files.rlim_cur =
        std::max(files.rlim_cur, std::min<rlim_t>(files.rlim_max, 2 * phone_connections_max));
    setrlimit(RLIMIT_NOFILE, &files);
}

void print_invitation(const ClassOptions& options, ClassServer& server,
                      const NetworkAddress& listening, const std::vector<std::string>& addresses) {
    const web::ClassState& state = server.room().state();
    if (server.is_continued()) {
        fmt::print("The class in {} goes on. For a new one, name another folder.\n",
                   options.folder);
    } else {
        fmt::print("A new class begins. It is kept in {}.\n", options.folder);
    }
    if (addresses.empty()) {
        fmt::print("This machine is on no network yet. The code is {}.\n", state.code);
    } else {
        fmt::print("Students open {} and type the code {}.\n", addresses.front(), state.code);
    }
    if (!is_loopback(listening.host))
        fmt::print("Port {} is open to other machines, without encryption, until this ends.\n",
                   listening.port);
}

Result<void> hold_class(const ClassOptions& options) {
    const auto listen = flag_address("--listen", options.listen);
    if (!listen) return unexpected(listen.error());
    auto opened = ClassServer::open(options.folder);
    if (!opened) return unexpected(opened.error());
    ClassServer& server = **opened;
    while (server.room().state().simulated < options.simulated)
        if (auto added = server.room().command({{"kind", "simulate"}}, {}); !added) return added;
    allow_many_connections();
    boost::asio::io_context loop{1};
    boost::asio::signal_set signals{loop, SIGINT, SIGTERM};
    const auto phones = system::HttpServer::start(
        loop, server.phone_service(),
        {.addresses = {*listen}, .allow_remote = true, .connections_max = phone_connections_max});
    if (!phones)
        return unexpected(
            environment_error(phones.error().what, "choose another port with --listen"));
    const NetworkAddress listening = (*phones)->addresses().front();
    const auto addresses = [&] {
        return options.address.empty() ? web_addresses(listening) : std::vector{options.address};
    };
    server.set_addresses(addresses);
    print_invitation(options, server, listening, addresses());
    const auto wall = start_page_server(loop, server.wall_service(), options.wall);
    if (!wall) return unexpected(wall.error());
    Result<void> outcome;
    boost::asio::co_spawn(loop, server.run(), [&](const std::exception_ptr& thrown, Error error) {
        if (thrown) std::rethrow_exception(thrown);
        outcome = unexpected(std::move(error));
        loop.stop();
    });
    signals.async_wait([&](const boost::system::error_code&, int) { loop.stop(); });
    loop.run();
    return outcome;
}

}  // namespace

Command add_class(CLI::App& program) {
    CLI::App* app = program.add_subcommand(
        "class", "Hold a class in which each student's phone is a participant");
    const auto options = std::make_shared<ClassOptions>();
    app->add_option(
           "folder", options->folder,
           "Where the class is kept; a class that is there goes on (default: bezant-class)")
        ->option_text("FOLDER")
        ->check(allow_name_of("folder"));
    app->add_option("--simulated", options->simulated,
                    "Add simulated students until the class has N of them, at most 26")
        ->option_text("N")
        ->check(allow_whole_number(0, web::simulated_max));
    app->add_option("--listen", options->listen,
                    "Where phones connect (default: 0.0.0.0:7391, all networks of this machine)")
        ->option_text("ADDRESS");
    app->add_option("--address", options->address,
                    "What students open, if a proxy stands in front of this program")
        ->option_text("URL")
        ->check(allow("a web address that begins with https:// or http://",
                      [](const std::string& text) {
                          return text.size() < 200 &&
                                 (text.starts_with("https://") || text.starts_with("http://"));
                      }));
    add_view_port_flag(*app, options->wall);
    app->footer("Example: bezant class --simulated 9");
    return {app, [options] { return exit_code_of(hold_class(*options)); }};
}

}  // namespace bezant::cli
