// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/theory/eclipse_model.hpp"

#include <algorithm>

namespace bezant::sim {

namespace {

/// Computes a power by basic operations of IEEE 754 only. The fractional part of the exponent
/// counts in proportion, which is precise for a base near 1.
double power_near_one(double base, double exponent) {
    const auto whole = static_cast<std::uint64_t>(exponent);
    double product = 1;
    for (std::uint64_t i = 0; i < whole; ++i) product *= base;
    return product * (1 - (exponent - static_cast<double>(whole)) * (1 - base));
}

/// Returns how many targets are hit on average by this many throws, if each hits a random target.
double expected_hits(double targets, double throws) {
    return targets * (1 - power_near_one(1 - 1 / targets, throws));
}

}  // namespace

double buckets_in_reach(const AddressBookLimits& limits, std::uint32_t groups) {
    const double of_one = expected_hits(limits.new_buckets_per_source_group, groups);
    return expected_hits(limits.new_buckets, groups * of_one);
}

double all_slots_odds(double share, std::size_t slots, std::uint32_t groups, std::size_t first) {
    double odds = 1;
    for (std::size_t taken = first; taken < slots; ++taken) {
        const double left = std::max(0.0, 1 - static_cast<double>(taken) / groups);
        const double attackers = share * left;
        odds *= attackers == 0 ? 0 : attackers / (attackers + 1 - share);
    }
    return odds;
}

}  // namespace bezant::sim
