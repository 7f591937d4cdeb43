// SPDX-License-Identifier: Apache-2.0
// The time between blocks after half of the hash rate has left, at the start of a run in balance.
//
// ASERT's target is y = 2 - 2^(-h / H) times the first after h blocks, with a half-life of H blocks
// (difficulty.cpp). Its formula also gives the time: the chain is then H log2(y) intervals behind.
// Bitcoin's schedule keeps the target for a whole period of n blocks, which takes twice as long.
// Then it doubles the target, less one part in n: it counts only n - 1 intervals.
#include <fmt/format.h>

#include <array>
#include <cmath>

#include "study/fidelity/check.hpp"
#include "study/fidelity/mined_world.hpp"

namespace bezant::fidelity {

namespace {

constexpr double recovery_interval_s = 600;

/// A span of blocks, and the mean time between them in intervals.
struct Stage {
    std::string what;
    std::uint32_t last = 0;
    double intervals = 0;
};

std::vector<Stage> stages_of(TargetSchedule schedule) {
    constexpr std::uint32_t half_life = 288;
    constexpr std::uint32_t period = 2'016;
    if (schedule == TargetSchedule::retarget) {
        return {{"retarget, first period", period - 1, 2},
                {"retarget, second period", 2 * period - 1, period / (period - 1.0)}};
    }
    const auto behind = [](double passed) { return std::log2(2 - std::pow(0.5, passed)); };
    return {{"ASERT, first half-life", half_life, 1 + behind(1)},
            {"ASERT, second half-life", 2 * half_life, 1 + behind(2) - behind(1)},
            {"ASERT, the next five", 7 * half_life, 1 + (behind(7) - behind(2)) / 5}};
}

std::vector<MinedBlock> chain_after_leaving(TargetSchedule schedule, std::uint32_t blocks,
                                            std::uint64_t seed, const Plan& plan) {
    sim::Scenario scenario = mining_scenario(2, blocks, seed);
    scenario.network.schedule = schedule;
    scenario.network.block_interval_seconds = static_cast<std::uint32_t>(recovery_interval_s);
    scenario.hash_rate_changes = {{.participants = {1}, .factor = 0}};
    return main_chain_of(scenario, plan);
}

}  // namespace

std::vector<Finding> check_recovery(const Plan& plan) {
    const std::uint32_t runs = plan.scaled(60, 10);
    std::vector<Finding> findings;
    for (const TargetSchedule schedule : {TargetSchedule::asert, TargetSchedule::retarget}) {
        const std::vector<Stage> stages = stages_of(schedule);
        std::vector<std::vector<MinedBlock>> chains(runs);
        plan.runner(runs, [&](std::size_t i) {
            chains[i] = chain_after_leaving(schedule, stages.back().last,
                                            plan.seed_of(stages.front().what, i), plan);
        });
        std::uint32_t first = 0;
        for (const Stage& stage : stages) {
            statistics::SampleMean sample;
            for (const std::vector<MinedBlock>& chain : chains) {
                const double began_s = first == 0 ? 0 : chain[first - 1].found_s;
                sample.add((chain[stage.last - 1].found_s - began_s) / (stage.last - first));
            }
            findings.push_back({.what = stage.what,
                                .expected = recovery_interval_s * stage.intervals,
                                .simulated = sample.mean(),
                                .interval = sample.interval(confidence).value(),
                                .samples = runs});
            first = stage.last;
        }
        findings.back().wrong =
            WrongModel{"a target that never gets easier", 2 * recovery_interval_s};
    }
    return findings;
}

}  // namespace bezant::fidelity
