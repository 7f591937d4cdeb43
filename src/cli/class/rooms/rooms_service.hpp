// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <memory>

#include "cli/class/class_pages.hpp"
#include "cli/class/rooms/rooms.hpp"

namespace bezant::cli {

/// The one service of a server of many classes. It trusts no address and no host name, and has no
/// cookie: the password makes a class, and the secret of a wall opens that wall. The arguments must
/// outlive it.
///
///     /        the first page; POST /api/rooms, with the password, makes a class
///     /join/   the phone's page; /join/cable?code=CODE is its WebSocket
///     /wall/   the wall's page; requests under /wall/api/ need the secret
[[nodiscard]] std::unique_ptr<system::HttpService> rooms_service(Rooms& rooms,
                                                                 const ClassPages& pages);

}  // namespace bezant::cli
