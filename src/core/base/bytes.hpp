// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <array>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <span>
#include <string_view>
#include <vector>

namespace bezant {

using Byte = std::uint8_t;
using Bytes = std::vector<Byte>;
using ByteView = std::span<const Byte>;

/// Returns a view of the text's bytes. The text must outlive the view.
inline ByteView as_bytes(std::string_view text) {
    return {reinterpret_cast<const Byte*>(text.data()), text.size()};
}

/// N bytes whose meaning is in the type: `Tag` keeps a block's hash from being used as a
/// transaction's. Values are ordered like byte strings. A default value is all zero.
template <class Tag, std::size_t N>
struct FixedBytes {
    static constexpr std::size_t size_bytes = N;

    std::array<Byte, N> bytes{};

    [[nodiscard]] static constexpr std::size_t size() { return N; }
    [[nodiscard]] constexpr const Byte* data() const { return bytes.data(); }
    [[nodiscard]] constexpr Byte* data() { return bytes.data(); }
    [[nodiscard]] constexpr ByteView view() const { return {bytes.data(), N}; }

    [[nodiscard]] constexpr bool is_zero() const {
        return std::ranges::all_of(bytes, [](Byte byte) { return byte == 0; });
    }

    /// Copies exactly N bytes.
    [[nodiscard]] static FixedBytes from(std::span<const Byte, N> source) {
        FixedBytes result;
        std::ranges::copy(source, result.bytes.begin());
        return result;
    }

    // GCC compares std::arrays by a call of memcmp, but expands this one in place.
    friend constexpr bool operator==(const FixedBytes& left, const FixedBytes& right) {
        if consteval {
            return left.bytes == right.bytes;
        }
        return std::memcmp(left.data(), right.data(), N) == 0;
    }
    friend constexpr auto operator<=>(const FixedBytes&, const FixedBytes&) = default;
};

/// Hashes digests for hash tables: it takes their first eight bytes. Use it only for the output of
/// a cryptographic hash. A table whose keys a stranger can choose freely must mix in a secret of
/// its own.
struct DigestHasher {
    using is_avalanching = void;

    template <class Tag, std::size_t N>
    std::size_t operator()(const FixedBytes<Tag, N>& value) const noexcept {
        static_assert(N >= sizeof(std::size_t));
        std::size_t result = 0;
        std::memcpy(&result, value.data(), sizeof(result));
        return result;
    }
};

}  // namespace bezant
