// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>

#include "core/base/bytes.hpp"

namespace bezant {

/// A secret key. Without it nobody can construct messages with equal short hashes.
struct ShortHashKeyTag;
using ShortHashKey = FixedBytes<ShortHashKeyTag, 16>;

/// Computes SipHash-2-4 (Aumasson, Bernstein 2012): 64 bits that identify a message among few. Do
/// not use it as a permanent identifier: anyone who knows the key finds a collision in about 2^32
/// tries.
[[nodiscard]] std::uint64_t short_hash(const ShortHashKey& key, ByteView message);

}  // namespace bezant
