// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <memory>

#include "cli/class/class_pages.hpp"
#include "cli/class/class_server.hpp"

namespace bezant::cli {

// The two services of a class on the teacher's laptop, for two ports: students reach only the
// phone's files and a WebSocket, and nothing that the wall can ask. The arguments must outlive
// them.

[[nodiscard]] std::unique_ptr<system::HttpService> phone_service(ClassServer& server,
                                                                 const ClassPages& pages);
[[nodiscard]] std::unique_ptr<system::HttpService> wall_service(ClassServer& server,
                                                                const ClassPages& pages);

}  // namespace bezant::cli
