// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/bytes.hpp"
#include "core/base/random.hpp"

namespace bezant::test {

inline Bytes random_bytes(Random& random, std::size_t count) {
    Bytes bytes(count);
    for (Byte& byte : bytes) byte = static_cast<Byte>(random.below(256));
    return bytes;
}

}  // namespace bezant::test
