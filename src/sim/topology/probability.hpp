// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <string_view>

#include "core/base/random.hpp"

namespace bezant::sim {

/// A probability in billionths. It is exact, and fine enough for the links of a million
/// participants.
struct Probability {
    static constexpr std::uint32_t one = 1'000'000'000;

    std::uint32_t billionths = 0;  ///< at most `one`

    friend constexpr auto operator<=>(Probability, Probability) = default;
};

/// Draws true with this probability.
inline bool happens(Probability probability, Random& random) {
    return random.chance(probability.billionths, Probability::one);
}

/// Returns the value of "12", "0.5" or ".05" in units of 10^-digits. Nothing if that is not a whole
/// number of units, if it needs more than 63 bits, or if the text is not such a number. `digits` is
/// at most 18.
[[nodiscard]] std::optional<std::uint64_t> fixed_point_from_text(std::string_view text,
                                                                 unsigned digits);

/// Reads a probability in decimal: "0", "0.05", "1".
[[nodiscard]] std::optional<Probability> probability_from_text(std::string_view text);

}  // namespace bezant::sim
