// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/crypto/secret.hpp"

namespace bezant::cli {

// Reads text as editors save it: in UTF-8 or UTF-16, with or without a byte order mark.

/// Whether `begin`, the first bytes of a text, ends exactly at the end of the text's first line.
[[nodiscard]] bool ends_first_line(ByteView begin);

/// Converts a text to UTF-8 without a byte order mark.
[[nodiscard]] SecretBuffer in_utf8(ByteView text);

}  // namespace bezant::cli
