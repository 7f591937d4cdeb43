// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <span>

#include "core/base/bytes.hpp"
#include "core/crypto/secret.hpp"
#include "system/os/machine.hpp"

namespace bezant::system {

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
