// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <bit>
#include <cstdint>
#include <string>
#include <string_view>

#include "core/base/bytes.hpp"
#include "core/base/random.hpp"

namespace bezant {

/// The result of a Mixer.
struct MixTag;
using Mix = FixedBytes<MixTag, 16>;

/// A running 128-bit hash of integers. It is fast and gives the same result on every machine, but
/// it does not resist forgery. Two lanes of SplitMix64's mixer feed each other
/// (docs/spec/formats.md, "Mix").
class Mixer {
public:
    [[gnu::always_inline]] void word(std::uint64_t value) {
        low_ = mix_bits(low_ ^ value) + golden_gamma;
        high_ = mix_bits(high_ + std::rotl(value, 32) + low_);
    }

    /// Adds a multiple of eight bytes, read as little-endian words.
    template <class Tag, std::size_t N>
    void bytes(const FixedBytes<Tag, N>& value) {
        static_assert(N % 8 == 0);
        words(value.view());
    }

    /// Adds any number of bytes: first their count, then the bytes as words, the last one padded
    /// with zeros. Runs at about a gigabyte a second.
    void bytes(ByteView value) {
        word(value.size());
        words(value);
    }

    /// Adds the text's length, and then one word for each character.
    void text(std::string_view value) {
        word(value.size());
        for (const char letter : value) word(static_cast<unsigned char>(letter));
    }

    /// Returns the second lane followed by the first, each with its highest byte first.
    [[nodiscard]] Mix mix() const;
    /// Returns mix() as 32 hexadecimal digits.
    [[nodiscard]] std::string to_text() const;

    friend bool operator==(const Mixer&, const Mixer&) = default;

private:
    void words(ByteView value) {
        while (!value.empty()) {
            const std::size_t count = std::min<std::size_t>(value.size(), 8);
            std::uint64_t chunk = 0;
            for (std::size_t j = count; j-- > 0;) chunk = chunk << 8U | value[j];
            word(chunk);
            value = value.subspan(count);
        }
    }

    static constexpr std::uint64_t golden_gamma = 0x9e3779b97f4a7c15ULL;

    std::uint64_t low_ = 0x243f6a8885a308d3ULL;  // digits of pi
    std::uint64_t high_ = 0x13198a2e03707344ULL;
};

}  // namespace bezant
