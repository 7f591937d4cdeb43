// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string_view>

#include "system/http/http_service.hpp"

namespace bezant::system {

/// Returns the answer to a request for the page's file at this path, if there is one. "/" is the
/// page itself. Every server with the page uses it, so that all set the same limits on what the
/// page may load.
[[nodiscard]] std::optional<HttpResponse> page_file(std::string_view path);

}  // namespace bezant::system
