// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <cstddef>

namespace bezant {

inline constexpr std::size_t cache_line_bytes = 64;

/// Asks the processor to load the cache line of this address, while the program does something
/// else. This is only a hint, so the address need not be valid.
inline void prefetch_line(const void* address) {
    __builtin_prefetch(address);
    // GCC finds no effect in a function that only prefetches, and removes all calls of it. It must
    // keep this empty statement (tests/prefetch_test.py).
    asm volatile("");
}

/// Prefetches all cache lines of an object, or of its first `bytes_max` bytes.
template <class Object>
void prefetch(const Object* object, std::size_t bytes_max = sizeof(Object)) {
    const auto* first = reinterpret_cast<const std::byte*>(object);
    const std::size_t bytes = std::min(bytes_max, sizeof(Object));
    for (std::size_t at = 0; at < bytes; at += cache_line_bytes) prefetch_line(first + at);
    const bool may_reach_another_line = (bytes - 1) % cache_line_bytes >= alignof(Object);
    if (may_reach_another_line) prefetch_line(first + bytes - 1);
}

}  // namespace bezant
