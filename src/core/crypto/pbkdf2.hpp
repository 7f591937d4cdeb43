// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>

#include "core/base/bytes.hpp"
#include "core/crypto/secret.hpp"

namespace bezant {

/// Returns the first 64 bytes of PBKDF2 (RFC 8018, section 5.2) with HMAC-SHA512. Each round costs
/// one HMAC, and there must be at least one. Use it only for BIP 39, which prescribes it: keys from
/// passwords are derived with Argon2id (core/crypto/sealed_box.hpp).
[[nodiscard]] SecretBytes<64> pbkdf2_hmac_sha512(ByteView password, ByteView salt,
                                                 std::uint32_t rounds);

}  // namespace bezant
