// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/random.hpp"

namespace bezant::sim {

/// How the total hash rate is distributed among the miners.
struct HashRateLaw {
    enum class Kind : std::uint8_t {
        equal,
        normal,  ///< normal distribution; `parameter` is the standard deviation divided by the mean
        zipf,    ///< the k-th miner has a rate in proportion to 1 / k^parameter
    };
    Kind kind = Kind::equal;
    std::uint32_t parameter_ppm = 0;

    friend bool operator==(const HashRateLaw&, const HashRateLaw&) = default;
};

/// Returns the rates of this many miners in proportion to each other. None is 0: with the normal
/// distribution, each is at least a thousandth of the mean.
[[nodiscard]] std::vector<std::uint64_t> miners_parts(HashRateLaw law, std::uint32_t miners,
                                                      Random random);

}  // namespace bezant::sim
