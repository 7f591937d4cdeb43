// SPDX-License-Identifier: Apache-2.0
// The time between two blocks follows the exponential distribution, no matter whether nonces are
// searched or times are drawn at random.
#include <fmt/format.h>

#include <array>
#include <cmath>

#include "study/fidelity/check.hpp"
#include "study/fidelity/mined_world.hpp"
#include "study/statistics/goodness_of_fit.hpp"
#include "study/statistics/sample_mean.hpp"

namespace bezant::fidelity {

namespace {

constexpr std::uint32_t miners = 4;
/// With fewer, a hash rate that is wrong by a tenth would often not be noticed.
constexpr std::uint32_t blocks_min = 4'000;

std::vector<double> intervals_of(const std::vector<MinedBlock>& chain) {
    std::vector<double> intervals;
    double last = 0;
    for (const MinedBlock& block : chain) {
        intervals.push_back(block.found_s - last);
        last = block.found_s;
    }
    return intervals;
}

/// Compares the mean, which shows a wrong rate best, and then the distribution.
std::array<Finding, 2> judge(std::string_view what, const std::vector<double>& intervals,
                             double mean) {
    statistics::SampleMean sample;
    for (const double interval : intervals) sample.add(interval);
    const auto fit = statistics::kolmogorov_smirnov_test(
        intervals, [mean](double time) { return 1 - std::exp(-time / mean); });
    const Finding of_mean{.what = fmt::format("{}: mean", what),
                          .expected = mean,
                          .simulated = sample.mean(),
                          .interval = sample.interval(confidence).value(),
                          .samples = sample.count(),
                          .wrong = WrongModel{"10 % more hash rate", mean / 1.1}};
    Finding of_fit = of_mean;
    of_fit.what = fmt::format("{}: distribution", what);
    of_fit.p_value = fit.p_value;
    of_fit.wrong.reset();
    return {of_mean, of_fit};
}

/// Returns a scenario with ten thousand hashes for each block, so that the steps of the search are
/// too small to matter.
sim::Scenario scenario_of(ProofOfWork work, const Plan& plan) {
    constexpr std::uint64_t hashes_per_block = 10'000;
    const bool searched = work == ProofOfWork::searched;
    const std::uint32_t blocks = searched ? blocks_min : plan.scaled(20'000, blocks_min);
    sim::Scenario scenario =
        mining_scenario(miners, blocks, plan.seed_of("intervals", searched ? 1 : 0));
    scenario.network.proof_of_work = work;
    scenario.network.hashes_per_block = hashes_per_block;
    scenario.mining.hash_rate = hashes_per_block / 10;
    return scenario;
}

}  // namespace

std::vector<Finding> check_block_intervals(const Plan& plan) {
    constexpr double mean = 10;
    std::array<std::array<Finding, 2>, 2> judged;
    plan.runner(judged.size(), [&](std::size_t i) {
        const bool searched = i == 1;
        const auto chain = main_chain_of(
            scenario_of(searched ? ProofOfWork::searched : ProofOfWork::sampled, plan), plan);
        judged.at(i) =
            judge(searched ? "nonces searched" : "times drawn", intervals_of(chain), mean);
    });
    std::vector<Finding> findings;
    for (const auto& pair : judged) findings.insert(findings.end(), pair.begin(), pair.end());
    return findings;
}

}  // namespace bezant::fidelity
