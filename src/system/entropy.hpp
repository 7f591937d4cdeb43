// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <span>

#include "core/base/bytes.hpp"
#include "core/crypto/secret.hpp"

namespace bezant::system {

/// Fills the bytes from the operating system's random generator, whose output is fit for keys.
/// Blocks only if the machine has just started and the generator is not ready yet.
void fill_with_entropy(std::span<Byte> bytes);

template <class Fixed>
[[nodiscard]] Fixed random_bytes() {
    Fixed fixed;
    fill_with_entropy(fixed.bytes);
    return fixed;
}

/// Returns a new random secret key.
[[nodiscard]] SecretBytes<32> fresh_secret();
[[nodiscard]] std::uint64_t fresh_number();

}  // namespace bezant::system
