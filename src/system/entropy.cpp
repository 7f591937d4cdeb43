// SPDX-License-Identifier: Apache-2.0
#include "system/entropy.hpp"

#include <sys/random.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstring>

#include "core/base/check.hpp"

namespace bezant::system {

void fill_with_entropy(std::span<Byte> bytes) {
    constexpr std::size_t bytes_per_call_max = 256;  // GETENTROPY_MAX of POSIX
    while (!bytes.empty()) {
        const std::size_t count = std::min(bytes.size(), bytes_per_call_max);
        const int status = getentropy(bytes.data(), count);
        CHECK(status == 0, "the operating system gives random bytes");
        bytes = bytes.subspan(count);
    }
}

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
