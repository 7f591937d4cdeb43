// SPDX-License-Identifier: Apache-2.0
#pragma once

// What a single class and a server of classes share.

#include <memory>
#include <string>
#include "cli/class/class_pages.hpp"
#include "system/http/http_server.hpp"

namespace bezant::cli {

struct RoomLimits {
    std::uint32_t kept_days = 30;  ///< after its wall was last open
    std::size_t kept_max = 500;
    std::size_t running_max = 50;
};

[[nodiscard]] Result<std::unique_ptr<system::HttpServer>> listen_for_class(
    boost::asio::io_context& loop, std::unique_ptr<system::HttpService> service,
    const NetworkAddress& address);

[[nodiscard]] Result<void> serve_rooms(const std::string& folder, const RoomLimits& limits,
                                       const NetworkAddress& listen, const ClassPages& pages);

}  // namespace bezant::cli
