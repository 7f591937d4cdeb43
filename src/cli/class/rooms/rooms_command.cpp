// SPDX-License-Identifier: Apache-2.0
// `bezant class --rooms`.
#include <fmt/format.h>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/signal_set.hpp>
#include <csignal>
#include "cli/class/class_command.hpp"
#include "cli/class/rooms/rooms_service.hpp"
#include "cli/common/fitted_text.hpp"
#include "system/http/as_result.hpp"
#include "system/wall_clock.hpp"

namespace bezant::cli {

namespace {

boost::asio::awaitable<void> tend_rooms(Rooms& rooms) {
    boost::asio::steady_timer timer{co_await boost::asio::this_coro::executor};
    while (true) {
        timer.expires_after(std::chrono::microseconds{web::Lease::check_interval.microseconds});
        co_await timer.async_wait(system::as_result);
        rooms.tend(system::time_of_day());
    }
}

}  // namespace

Result<void> serve_rooms(const std::string& folder, const RoomLimits& limits,
                         const NetworkAddress& listen, const ClassPages& pages) {
    auto rooms = Rooms::open(folder, limits);
    if (!rooms) return unexpected(rooms.error());
    boost::asio::io_context loop{1};
    boost::asio::signal_set signals{loop, SIGINT, SIGTERM};
    const auto server = listen_for_class(loop, rooms_service(*rooms, pages), listen);
    if (!server) return unexpected(server.error());
    say(fmt::format(
        "Classes in {}: {}. Each is deleted when its wall has not been open for {} days.\n", folder,
        rooms->size(), limits.kept_days));
    say(fmt::format("The teachers' password is in {}.\n", rooms->password_path().string()));
    say(fmt::format(
        "The server listens at http://{}/, without encryption. Put a TLS proxy in front of it.\n",
        to_text((*server)->addresses().front())));
    std::fflush(stdout);
    boost::asio::co_spawn(loop, tend_rooms(*rooms), boost::asio::detached);
    signals.async_wait([&](const boost::system::error_code&, int) { loop.stop(); });
    loop.run();
    return {};
}

}  // namespace bezant::cli
