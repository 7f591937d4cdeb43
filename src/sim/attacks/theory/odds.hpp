// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <string>

#include "sim/scenario.hpp"

namespace bezant::sim {

/// Returns the chance that an attacker with this share q of the hash rate undoes a payment with
/// `confirmations` n. The attacker has one secret block before the payment is made, and never gives
/// up (Rosenfeld 2012, "Analysis of hashrate-based double-spending", section 4):
///
///     1 - sum over m = 0 … n of C(m + n - 1, m) (p^n q^m - p^m q^n),  p = 1 - q;  1 if q >= p.
///
/// The result is only reported; it influences no run.
[[nodiscard]] double double_spend_odds(PartsPerMillion share, std::uint32_t confirmations);

/// Returns the chance that no event happens where `expected` are expected, by the Poisson
/// distribution: exp(-expected).
[[nodiscard]] double chance_of_none(double expected);

/// Returns how many blocks behind a miner has less than a chance of 1 in 100,000 to catch up, which
/// is (q / p)^k. For a miner with more than half of the hash rate, it is the deficit that it
/// reaches as rarely, (p / q)^k. At most 100.
[[nodiscard]] std::uint32_t hopeless_deficit(PartsPerMillion share);

/// Returns the chance that the side with this share q of the hash rate has the longer chain in the
/// end, if two sides are separated until the other one has found n blocks:
///
///     sum over m > n of C(m + n - 1, m) p^n q^m,  and q times as much for m = n,  p = 1 - q
[[nodiscard]] double partition_odds(PartsPerMillion share, std::uint32_t blocks);

/// The conditions of a race between a secret miner and all others.
struct RaceOdds {
    double share = 0;  ///< the secret miner's share of the hash rate, below one half
    /// Share of the others' hash rate that mines on the secret miner's block in a tie.
    double tie_share = 0;
};

/// Returns the share of the main chain's blocks that selfish mining earns with share a of the hash
/// rate, if a share g of the others mines on its block in a tie (Eyal & Sirer 2014, equation 8):
///
///     (a (1 - a)^2 (4a + g (1 - 2a)) - a^3) / (1 - a (1 + (2 - a) a))
[[nodiscard]] double selfish_revenue(const RaceOdds& odds);

/// Returns the share of the hash rate above which selfish mining earns more than that share: (1 -
/// g) / (3 - 2g).
[[nodiscard]] double selfish_threshold(double tie_share);

/// Returns "In theory, this attack succeeds in 5.9 % of all runs."
[[nodiscard]] std::string odds_text(double odds);

}  // namespace bezant::sim
