// SPDX-License-Identifier: Apache-2.0
// How the target reacts when the hash rate changes at once.
//
// At height h after time t, ASERT's target is the first one times 2^((t - T h) / tau), where T is
// the desired interval and tau the half-life. If a block takes r T on average at the first target,
// it takes r T / y at y times that target. With h as the time, dy/dh = ln 2 (T / tau) (r - y), and
// so y = r - (r - 1) 2^(-h T / tau).
#include <fmt/format.h>

#include <array>
#include <cmath>

#include "study/fidelity/check.hpp"
#include "study/fidelity/mined_world.hpp"
#include "study/statistics/sample_mean.hpp"

namespace bezant::fidelity {

namespace {

constexpr std::uint32_t half_life_blocks = 288;  ///< two days of ten minutes each
constexpr std::uint64_t wanted_interval_s = 600;
constexpr std::uint32_t half_lives = 3;

/// How many times too fast blocks are found at first.
constexpr std::array<std::uint32_t, 2> speeds{4, 16};

sim::Scenario scenario_of(std::uint32_t speed, std::uint64_t seed) {
    constexpr std::uint64_t hash_rate = 1'600'000;
    sim::Scenario scenario = mining_scenario(3, half_life_blocks * half_lives + 1, seed);
    scenario.network.rules = "main";
    scenario.network.schedule = TargetSchedule::asert;
    scenario.network.hashes_per_block = hash_rate * wanted_interval_s / speed;
    scenario.mining.hash_rate = hash_rate;
    return scenario;
}

double expected_after(double speed, std::uint32_t passed) {
    const double ratio = 1.0 / speed;
    return ratio - (ratio - 1) * std::pow(0.5, passed);
}

/// The target after each number of half-lives, relative to the first one.
using Targets = std::array<double, half_lives>;

Targets targets_of(std::uint32_t speed, std::uint64_t seed, const Plan& plan) {
    const auto chain = main_chain_of(scenario_of(speed, seed), plan);
    Targets targets{};
    for (std::size_t i = 0; i < half_lives; ++i) {
        // The target at this height depends on all blocks before it.
        targets[i] = chain[(i + 1) * half_life_blocks].target / chain.front().target;
    }
    return targets;
}

}  // namespace

std::vector<Finding> check_difficulty(const Plan& plan) {
    const std::uint32_t runs = plan.scaled(100, 6);
    std::vector<Targets> targets(speeds.size() * runs);
    plan.runner(targets.size(), [&](std::size_t i) {
        targets[i] = targets_of(speeds[i / runs], plan.seed_of("difficulty", i), plan);
    });
    std::vector<Finding> findings;
    for (std::size_t i = 0; i < speeds.size(); ++i) {
        for (std::uint32_t passed = 1; passed <= half_lives; ++passed) {
            statistics::SampleMean sample;
            for (std::uint32_t run = 0; run < runs; ++run)
                sample.add(targets[i * runs + run][passed - 1]);
            findings.push_back({.what = fmt::format("{} times too fast, {} half-li{} on", speeds[i],
                                                    passed, passed == 1 ? "fe" : "ves"),
                                .expected = expected_after(speeds[i], passed),
                                .simulated = sample.mean(),
                                .interval = sample.interval(confidence).value(),
                                .samples = runs});
        }
        findings.back().wrong =
            WrongModel{"10 % more hash rate", expected_after(1.1 * speeds[i], half_lives)};
    }
    return findings;
}

}  // namespace bezant::fidelity
