// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/random.hpp"

namespace bezant::sweep {

/// The values of one key in the `samples` points of a Latin hypercube (McKay, Beckman and Conover
/// 1979), in the order of the points. The range [low, high], with both ends, is divided into
/// `samples` equal strata. One value is drawn uniformly from each stratum, and the strata are in
/// random order. Stratum i of n contains the values v with floor((v - low) * n / (high - low + 1))
/// = i. If there are fewer values than strata, some values are taken once more than others.
/// Requires 0 <= low <= high and samples > 0.
[[nodiscard]] std::vector<std::int64_t> stratified_values(std::int64_t low, std::int64_t high,
                                                          std::uint32_t samples, Random random);

}  // namespace bezant::sweep
