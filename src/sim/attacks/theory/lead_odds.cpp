// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/theory/lead_odds.hpp"

#include <algorithm>
#include <cmath>

namespace bezant::sim {

// With s = 1 - g and r = sqrt(1 - 4 a b s), the sum over n of the chances times s^n is
// (1 - r) / 2a = 2 b s / (1 + r). The forms below avoid differences of nearly equal numbers. The
// square root is exact to the last bit by IEEE 754, so it is the same everywhere.
LeadOdds::LeadOdds(const RaceOdds& odds) {
    const double a = odds.share;
    const double b = 1 - a;
    const double s = 1 - odds.tie_share;
    const double drift = 1 - 2 * a;
    const double root = std::sqrt(1 - 4 * a * b * s);
    others_mean = b / drift;
    open_mean = (4 * a * b / (root + drift) + 2 * b) / (1 + root);
    none_after_first = 2 * b / (1 + root);
    none_on_ours = s * none_after_first;
}

LeadLengths::LeadLengths(const RaceOdds& odds, std::uint32_t length_max)
    : none_on_ours(length_max + 1),
      none_after_first(length_max + 1),
      open(length_max + 1),
      open_after_first(length_max + 1) {
    const double a = odds.share;
    const double b = 1 - a;
    const double s = 1 - odds.tie_share;
    double chance = b;    // that the others find n blocks
    double at_least = 1;  // that they find n or more
    double apart = 1;     // s^(n-1)
    for (std::uint32_t n = 1; n <= length_max; ++n) {
        const double more = std::max(0.0, at_least - chance);
        none_after_first[n] = chance * apart;
        none_on_ours[n] = chance * apart * s;
        open[n] = odds.tie_share * apart * at_least;
        open_after_first[n] = odds.tie_share * apart * more;
        chance *= a * b * (4.0 * n - 2) / (n + 1.0);
        at_least = more;
        apart *= s;
    }
}

}  // namespace bezant::sim
