// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <bit>
#include <cstdint>
#include <string_view>

#include "core/base/check.hpp"
#include "core/base/time.hpp"

namespace bezant {

/// Seeded random numbers. The same seed gives the same numbers with every compiler and on every
/// machine, so they are computed in integers only. The generator is xoshiro256** 1.0 (Blackman &
/// Vigna 2018); SplitMix64 fills its state. Do not use it for keys: crypto generates those.
class Random {
public:
    explicit Random(std::uint64_t seed);

    /// Returns an independent generator for one purpose. Streams with different names or numbers
    /// are unrelated, and drawing from one never affects another.
    [[nodiscard]] Random stream(std::string_view name, std::uint64_t number = 0) const;

    /// Returns 64 uniformly random bits.
    std::uint64_t next() {
        const std::uint64_t result = std::rotl(state_[1] * 5, 7) * 9;
        const std::uint64_t shifted = state_[1] << 17U;
        state_[2] ^= state_[0];
        state_[3] ^= state_[1];
        state_[1] ^= state_[2];
        state_[0] ^= state_[3];
        state_[2] ^= shifted;
        state_[3] = std::rotl(state_[3], 45);
        return result;
    }

    /// Returns a uniformly random number in [0, bound), without bias (Lemire 2019). `bound` must
    /// not be 0.
    std::uint64_t below(std::uint64_t bound);
    /// The same number as an index, which has only 32 bits in a browser.
    std::size_t index_below(std::size_t bound) { return static_cast<std::size_t>(below(bound)); }

    /// Returns a uniformly random number in [low, high], both ends included.
    std::int64_t between(std::int64_t low, std::int64_t high);

    /// Returns true with probability numerator / denominator.
    bool chance(std::uint64_t numerator, std::uint64_t denominator) {
        return below(denominator) < numerator;
    }

    /// Draws from the exponential distribution with mean 1. The result is a fixed-point number with
    /// 32 fractional bits, exact to about 2^-32 and at most 64 ln 2 = 44.4.
    std::uint64_t exponential_q32();

    /// Draws from the exponential distribution with this mean, which must not be negative.
    Duration exponential(Duration mean);

    /// Shuffles the items into a uniformly random order (Fisher-Yates).
    template <class Items>
    void shuffle(Items& items) {
        for (std::size_t left = items.size(); left > 1; --left) {
            std::swap(items[left - 1], items[index_below(left)]);
        }
    }

    /// Returns one of the items, each with equal probability. There must be at least one.
    template <class Items>
    auto& pick(Items& items) {
        CHECK(!items.empty(), "there is an item to pick");
        return items[index_below(items.size())];
    }

private:
    std::uint64_t seed_;
    std::array<std::uint64_t, 4> state_;
};

/// SplitMix64's output function: a bijection of 64 bits in which every input bit affects every
/// output bit (Steele, Lea, Flood 2014).
[[nodiscard]] constexpr std::uint64_t mix_bits(std::uint64_t value) {
    value = (value ^ (value >> 30U)) * 0xbf58476d1ce4e5b9ULL;
    value = (value ^ (value >> 27U)) * 0x94d049bb133111ebULL;
    return value ^ (value >> 31U);
}

}  // namespace bezant
