// SPDX-License-Identifier: Apache-2.0
#include "system/entropy.hpp"

#include <array>
#include <cstring>

namespace bezant::system {

SecretBytes<32> fresh_secret() {
    SecretBytes<32> secret;
    fill_with_entropy(secret.writable());
    return secret;
}

std::uint64_t fresh_number() {
    std::array<Byte, sizeof(std::uint64_t)> bytes{};
    fill_with_entropy(bytes);
    std::uint64_t number = 0;
    std::memcpy(&number, bytes.data(), sizeof(number));
    return number;
}

}  // namespace bezant::system
