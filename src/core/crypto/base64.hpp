// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace bezant {

/// Returns the text in Base64 (RFC 4648, section 4). Takes the same time for all texts of one
/// length.
[[nodiscard]] std::string base64(std::string_view bytes);

/// Returns the bytes of a text in Base64; nothing if it is malformed.
[[nodiscard]] std::optional<std::string> bytes_of_base64(std::string_view text);

}  // namespace bezant
