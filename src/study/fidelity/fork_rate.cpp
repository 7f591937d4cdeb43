// SPDX-License-Identifier: Apache-2.0
// Compares how many blocks are stale with what follows from the time in which blocks spread
// (sim/relay/chain_growth.hpp).
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <span>

#include "core/base/check.hpp"
#include "sim/relay/chain_growth.hpp"
#include "study/fidelity/built_in_scenario.hpp"
#include "study/fidelity/check.hpp"
#include "study/statistics/proportion.hpp"

namespace bezant::fidelity {

namespace {

/// How often there is a block, and how many of them decide about the rate of stale ones: the rarer
/// these are, the more blocks it takes.
struct Rate {
    std::uint32_t interval_s = 0;
    std::uint32_t blocks = 0;
};
constexpr std::array<Rate, 7> rates{{{3, 2'000},
                                     {10, 3'000},
                                     {20, 6'000},
                                     {60, 16'000},
                                     {120, 40'000},
                                     {300, 120'000},
                                     {600, 240'000}}};
constexpr std::size_t quick_rates = 4;          ///< those for which few blocks are enough
constexpr std::uint32_t whole_blocks = 40'000;  ///< the least for each rate in the whole suite
constexpr std::uint32_t parts = 4;              ///< number of runs, each on its own network
/// A run with the rarest blocks takes longer than the year after which it would end by default.
constexpr Duration virtual_time_max = seconds(std::int64_t{10} * 365 * 86'400);

sim::Scenario scenario_of(std::uint32_t interval_s, std::uint32_t blocks, std::uint64_t seed) {
    sim::Scenario scenario = built_in_scenario("internet", seed);
    scenario.network.hashes_per_block = scenario.mining.hash_rate * interval_s;
    scenario.mining.law = {};
    scenario.workload.blocks = blocks;
    scenario.virtual_time_max = virtual_time_max;
    return scenario;
}

struct Run {
    std::uint64_t mined = 0;
    std::uint64_t stale = 0;
    double expected = 0;  ///< share of stale blocks
};

Run run(std::uint32_t interval_s, std::uint32_t blocks, std::uint64_t seed, const Plan& plan) {
    sim::RelayWorld world = relay_world_of(scenario_of(interval_s, blocks, seed), plan);
    const auto summary = world.run();
    CHECK(summary, "blocks spread faster than they are found, and in time");
    return {.mined = summary->blocks.mined,
            .stale = summary->blocks.stale,
            .expected = sim::expected_stale_share(world.engine().hash_rate_times(), interval_s)};
}

Finding judge(std::uint32_t interval_s, std::span<const Run> runs) {
    Run all;
    for (const Run& run : runs) {
        all.mined += run.mined;
        all.stale += run.stale;
        all.expected += run.expected / static_cast<double>(runs.size());
    }
    const auto interval = statistics::interval_of_proportion(all.stale, all.mined, confidence);
    return {.what = fmt::format("a block in {} s", interval_s),
            .expected = percent * all.expected,
            .simulated = percent * static_cast<double>(all.stale) / static_cast<double>(all.mined),
            .interval = {percent * interval.low, percent * interval.high},
            .samples = all.mined,
            .wrong = WrongModel{"a third more stale blocks", percent * all.expected * 4 / 3}};
}

}  // namespace

std::vector<Finding> check_fork_rate(const Plan& plan) {
    const auto used = std::span{rates}.first(plan.is_quick() ? quick_rates : rates.size());
    std::vector<Run> runs(used.size() * parts);
    plan.runner(runs.size(), [&](std::size_t i) {
        const auto& [interval_s, enough] = used[i / parts];
        const std::uint32_t blocks = plan.is_quick() ? enough : std::max(enough, whole_blocks);
        runs[i] = run(interval_s, blocks / parts, plan.seed_of("forks", i), plan);
    });
    std::vector<Finding> findings;
    for (std::size_t i = 0; i < used.size(); ++i)
        findings.push_back(judge(used[i].interval_s, std::span{runs}.subspan(i * parts, parts)));
    return findings;
}

}  // namespace bezant::fidelity
