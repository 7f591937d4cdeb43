// SPDX-License-Identifier: Apache-2.0
#include "study/fidelity/check.hpp"

#include <algorithm>
#include <array>

#include "core/base/random.hpp"

namespace bezant::fidelity {

std::uint32_t Plan::scaled(std::uint32_t full, std::uint32_t least) const {
    return std::max(least, static_cast<std::uint32_t>(full * scale));
}

std::uint64_t Plan::seed_of(std::string_view check, std::uint64_t run) const {
    // Seeds of scenarios have 63 bits.
    return Random{seed}.stream(check, run).next() >> 1U;
}

statistics::Interval interval_of_shares(const statistics::SampleMean& shares) {
    const auto [low, high] = shares.interval(confidence).value();
    return {std::max(low, 0.0), std::min(high, percent)};
}

Finding zero_of_line(std::string what, double expected, std::array<double, 2> places,
                     std::span<const std::array<double, 2>> runs) {
    std::array<statistics::SampleMean, 2> means;
    for (const auto& run : runs) {
        means[0].add(run[0]);
        means[1].add(run[1]);
    }
    const double rise = means[1].mean() - means[0].mean();
    const double part = -means[0].mean() / rise;  // of the way from the first place to the second
    statistics::SampleMean zeros;
    for (const auto& run : runs) {
        const double at_zero = run[0] + part * (run[1] - run[0]);
        zeros.add(places[0] + (part - at_zero / rise) * (places[1] - places[0]));
    }
    return {.what = std::move(what),
            .expected = expected,
            .simulated = zeros.mean(),
            .interval = zeros.interval(confidence).value(),
            .samples = runs.size()};
}

std::span<const Check> checks() {
    static constexpr std::array<Check, 15> all{{
        {"intervals", "Time between blocks",
         "the exponential distribution, by a Kolmogorov-Smirnov test", "s", check_block_intervals},
        {"revenue", "Blocks won by hash rate",
         "the share of the hash rate; all together by a chi-squared test", "%", check_revenue},
        {"difficulty", "Step response of the difficulty",
         "ASERT in closed form, r - (r - 1) 2^(-blocks / half-life), as a share of the first "
         "target",
         "", check_difficulty},
        {"recovery", "Time between blocks after half of the hash rate has left",
         "ASERT and Bitcoin's retarget in closed form", "s", check_recovery},
        {"forks", "Stale blocks",
         "growth of the chain with the simulated propagation times; where they are short, Decker & "
         "Wattenhofer 2013, equation 4",
         "%", check_fork_rate},
        {"block-size", "Spread and stale blocks by size and interval",
         "simulations of Gervais et al. 2016", "", check_gervais_study},
        {"confirmation", "Mean time to confirmation of 300 payments, by load",
         "a queue with Poisson arrivals, which each block serves ten at a time", "s",
         check_confirmation},
        {"double-spend", "Successful double spends", "Rosenfeld 2012", "%", check_double_spend},
        {"selfish", "Revenue of selfish mining",
         "Eyal & Sirer 2014, equation 8; *: the smallest share at which it pays, where the revenue "
         "equals the share",
         "%", check_selfish_mining},
        {"strategies", "Revenue of stubborn and optimal mining",
         "Nayak et al. 2016; Sapirshtein et al. 2016, by the Markov chains of the races", "%",
         check_strategies},
        {"profit-lag", "Time until selfish mining pays under Bitcoin's retarget",
         "a closed form for the time that Grunspan & Pérez-Marco 2018 ask for", "d",
         check_profit_lag},
        {"two-attackers", "Hash rate from which two selfish miners gain", "Bai et al. 2019", "%",
         check_two_attackers},
        {"eclipse", "Buckets of an address book that an attacker reaches",
         "Heilman et al. 2015, section 4", "", check_eclipse},
        {"finality", "Mean time to finality in ms, by the number of signers",
         "the order statistics of three phases of votes on a matrix of latencies, within 5 %", "",
         check_finality},
        {"quorum", "Share of the time with a quorum under churn",
         "the binomial distribution of signers who are online for 90 minutes of 120", "%",
         check_quorum},
    }};
    return all;
}

}  // namespace bezant::fidelity
