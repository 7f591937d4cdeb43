// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstdint>

#include "core/base/random.hpp"
#include "core/base/time.hpp"

namespace bezant::sim {

enum class LatencyKind : std::uint8_t {
    fixed,   ///< always the mean
    pareto,  ///< a Pareto law with this mean and a minimum 5 ms below it, as in SimBlock
};

/// The longest latency that a law draws: half an hour, in microseconds.
inline constexpr std::uint64_t latency_us_max = std::uint64_t{30} * 60 * 1'000'000;

/// Rounds a latency to a tenth of a millisecond, so that links of nearly the same latency can share
/// a law.
[[nodiscard]] constexpr Duration mean_of_law(Duration latency) {
    constexpr std::int64_t step_us = 100;
    return {(latency.microseconds + step_us / 2) / step_us * step_us};
}

/// The distribution of latency between two locations. A draw interpolates in a table of quantiles,
/// which takes a few nanoseconds and needs no power function.
class LatencyLaw {
public:
    LatencyLaw() = default;

    /// The Pareto law has mean m and spread s = 5 ms, or m / 2 if that is less. A message takes
    /// longer than t, for t above m - s, with probability ((m - s) / t)^(m / s). So its mean is m
    /// (Aoki et al. 2019, "SimBlock", where the shape is 0.2 times the mean in milliseconds).
    LatencyLaw(LatencyKind kind, Duration mean);

    /// The minimum of all draws, in microseconds.
    [[nodiscard]] std::uint32_t least_us() const { return quantiles_us_[size - 1]; }

    /// Draws a latency in microseconds, at most half an hour.
    [[nodiscard]] std::uint32_t draw_us(Random& random) const {
        if (is_fixed_) return least_us();
        const std::uint64_t bits = random.next();
        const auto index = static_cast<std::uint32_t>(bits >> index_shift);
        if (index == 0) return draw_from_tail(random);
        const std::uint64_t fraction = bits << index_bits >> 32U;
        const std::uint64_t above = quantiles_us_[index - 1] - quantiles_us_[index];
        return quantiles_us_[index] + static_cast<std::uint32_t>(above * fraction >> 32U);
    }

private:
    static constexpr unsigned index_bits = 10;
    static constexpr unsigned index_shift = 64 - index_bits;
    static constexpr std::uint32_t size = 1U << index_bits;

    [[nodiscard]] std::uint32_t draw_from_tail(Random& random) const;

    /// Entry i is exceeded with probability (i + 1) / size, so the entries never rise.
    std::array<std::uint32_t, size> quantiles_us_{};
    /// The scale of the tail, with 32 fractional bits. The longest 1 / size of all latencies follow
    /// the same law on a larger scale.
    std::uint64_t tail_q32_ = 0;
    bool is_fixed_ = false;  ///< it takes no random number
};

}  // namespace bezant::sim
