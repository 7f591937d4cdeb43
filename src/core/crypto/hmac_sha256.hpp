// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/crypto/hash.hpp"

namespace bezant {

/// Computes HMAC-SHA256 (RFC 2104) with a key of any length.
[[nodiscard]] Hash256 hmac_sha256(ByteView key, ByteView message);

}  // namespace bezant
