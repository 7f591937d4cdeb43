// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>

namespace bezant {

// Functions of fixed-point numbers with 32 fractional bits. They use integer arithmetic only, so
// every machine computes the same result. Their error is about 2^-31.

/// Returns -ln((bits + 1) / 2^64).
[[nodiscard]] std::uint64_t negative_log_q32(std::uint64_t bits);

/// Returns e^x, or UINT64_MAX if the result is 2^32 or more.
[[nodiscard]] std::uint64_t exponential_q32(std::uint64_t x_q32);

/// Returns the natural logarithm of an integer, which must not be 0.
[[nodiscard]] std::uint64_t logarithm_q32(std::uint64_t number);

}  // namespace bezant
