// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <string_view>

namespace bezant::system {

/// Whether the value of a header Accept-Encoding allows gzip (RFC 9110, section 12.5.3).
[[nodiscard]] bool accepts_gzip(std::string_view accepted);

/// Whether that value names Brotli. Browsers do that only over TLS, and for their own machine.
[[nodiscard]] bool asks_for_brotli(std::string_view accepted);

/// Unpacks one of our own files, in the format gzip and without a name in its header.
[[nodiscard]] std::string unpacked(std::string_view file);

}  // namespace bezant::system
