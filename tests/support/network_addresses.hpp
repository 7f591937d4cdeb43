// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>

#include "core/base/random.hpp"
#include "core/participant/addresses/address_book.hpp"

namespace bezant::test {

/// An address in a network group of the public internet. Group 0 is 11.0.0.0/16; `group` must be
/// below 6,000.
inline NetworkAddress address_in(std::uint32_t group, std::uint32_t number,
                                 std::uint16_t port = 7333) {
    return {.host = ipv4_host(static_cast<Byte>(11 + group / 256), static_cast<Byte>(group),
                              static_cast<Byte>(number / 256), static_cast<Byte>(number)),
            .port = port};
}

inline AddressSecret secret_of(std::uint64_t seed) {
    Random random{seed};
    AddressSecret secret;
    for (Byte& byte : secret.bytes) byte = static_cast<Byte>(random.next());
    return secret;
}

}  // namespace bezant::test
