// SPDX-License-Identifier: Apache-2.0
// `bezant class`: the teacher's program.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/signal_set.hpp>
#include <csignal>

#include "cli/class/class_command.hpp"
#include "cli/class/class_services.hpp"
#include "cli/class/own_addresses.hpp"
#include "cli/common/command.hpp"
#include "cli/common/commands.hpp"
#include "cli/common/failure.hpp"
#include "cli/common/fitted_text.hpp"
#include "cli/common/flag_values.hpp"
#include "cli/view/flag_address.hpp"
#include "cli/view/view_server.hpp"
#include "system/http/endpoint.hpp"
#include "system/http/http_server.hpp"
#include "system/http/listen.hpp"

namespace bezant::cli {

namespace {

/// Each phone has a WebSocket, and up to three connections while it loads.
constexpr std::size_t phone_connections_max = 900;
/// No other port is tried: at another address a browser has another key.
constexpr std::string_view class_port = "7391";
constexpr std::size_t room_request_bytes_max = 4'096;

struct ClassOptions {
    std::string folder = "bezant-class";
    std::string listen;
    std::string address;
    std::uint32_t simulated = 0;
    ViewOptions wall;
    std::string rooms;
    RoomLimits limits;
};

void print_invitation(const ClassOptions& options, ClassServer& server,
                      const NetworkAddress& listening, const std::vector<std::string>& addresses) {
    const web::ClassState& state = server.room().state();
    if (server.is_continued()) {
        say(fmt::format("The class in {} goes on. For a new one, name another folder.\n",
                        options.folder));
    } else {
        say(fmt::format("A new class begins. It is kept in {}.\n", options.folder));
    }
    if (addresses.empty()) {
        fmt::print("This machine is on no network yet. The code is {}.\n", state.code);
    } else {
        say(fmt::format("Students open {} and type the code {}.\n", addresses.front(), state.code));
    }
    if (!is_loopback(listening.host))
        fmt::print("Port {} is open to other machines, without encryption, until this ends.\n",
                   listening.port);
}

Result<void> hold_class(const ClassOptions& options, const NetworkAddress& listen,
                        const ClassPages& pages) {
    auto opened = ClassServer::open(options.folder);
    if (!opened) return unexpected(opened.error());
    ClassServer& server = **opened;
    while (server.room().state().simulated < options.simulated)
        if (auto added = server.room().command({{"kind", "simulate"}}, {}); !added) return added;
    boost::asio::io_context loop{1};
    boost::asio::signal_set signals{loop, SIGINT, SIGTERM};
    const auto phones = listen_for_class(loop, phone_service(server, pages), listen);
    if (!phones) return unexpected(phones.error());
    const NetworkAddress listening = (*phones)->addresses().front();
    const auto addresses = [&] {
        return options.address.empty() ? web_addresses(listening) : std::vector{options.address};
    };
    server.set_addresses(addresses);
    print_invitation(options, server, listening, addresses());
    const auto wall = start_page_server(loop, wall_service(server, pages), options.wall);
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

Result<void> run_class_command(const ClassOptions& options) {
    const bool has_rooms = !options.rooms.empty();
    const std::string usual = fmt::format("{}:{}", has_rooms ? "127.0.0.1" : "0.0.0.0", class_port);
    const auto listen = flag_address("--listen", options.listen.empty() ? usual : options.listen);
    if (!listen) return unexpected(listen.error());
    const auto pages = ClassPages::read();
    if (!pages) return unexpected(pages.error());
    return has_rooms ? serve_rooms(options.rooms, options.limits, *listen, *pages)
                     : hold_class(options, *listen, *pages);
}

void add_rooms_flags(CLI::App& app, ClassOptions& options) {
    CLI::Option* rooms = app.add_option("--rooms", options.rooms,
                                        "Be a server on which teachers hold classes from their "
                                        "browsers; they are kept in FOLDER")
                             ->option_text("FOLDER")
                             ->check(allow_name_of("folder"))
                             ->excludes("folder", "--simulated", "--address", "--view-port");
    app.add_option(
           "--keep-days", options.limits.kept_days,
           "With --rooms: delete a class whose wall has not been open for N days (default: 30)")
        ->option_text("N")
        ->check(allow_whole_number(1, 3'650))
        ->needs(rooms);
}

}  // namespace

Result<std::unique_ptr<system::HttpServer>> listen_for_class(
    boost::asio::io_context& loop, std::unique_ptr<system::HttpService> service,
    const NetworkAddress& address) {
    system::allow_open_files(2 * phone_connections_max);  // some systems begin with 256
    auto server = system::HttpServer::start(loop, std::move(service),
                                            {.addresses = {address},
                                             .allow_remote = true,
                                             .connections_max = phone_connections_max,
                                             .body_bytes_max = room_request_bytes_max});
    if (server) return server;
    return unexpected(environment_error(server.error().what, "choose another port with --listen"));
}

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
                    "Where phones connect (default: 0.0.0.0:7391, all networks of this machine; "
                    "with --rooms 127.0.0.1:7391)")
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
    add_rooms_flags(*app, *options);
    app->footer("Example: bezant class --simulated 9");
    return {app, [options] { return exit_code_of(run_class_command(*options)); }};
}

}  // namespace bezant::cli
