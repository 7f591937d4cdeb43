// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "system/http/http_service.hpp"

namespace bezant::system {

/// Which pages may show the page in a frame.
enum class Framing : std::uint8_t {
    none,
    any,  ///< for notebooks, which may have any origin; only where the page controls nothing real
};

/// Returns the Content-Type of a page's file, by the end of its name.
[[nodiscard]] std::string_view content_type_of_file(std::string_view name);

/// Returns the answer to a request for the page's file at this path, if there is one. "/" is the
/// page itself. Every server with the page uses it, so that all set the same limits on what the
/// page may load.
[[nodiscard]] std::optional<HttpResponse> page_file(std::string_view path,
                                                    Framing framing = Framing::none);

}  // namespace bezant::system
