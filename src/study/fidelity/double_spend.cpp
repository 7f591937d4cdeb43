// SPDX-License-Identifier: Apache-2.0
// How often an attacker reverses a payment with n confirmations: Rosenfeld 2012, "Analysis of
// hashrate-based double-spending". There messages take no time. Some attempts are made on a network
// where a block needs a minute to the next participant, a tenth of the time between two blocks;
// they are compared with what the program says of such delays
// (sim/attacks/theory/delayed_race.hpp).
#include <fmt/format.h>

#include <array>
#include <vector>

#include "sim/attacks/theory/odds.hpp"
#include "study/fidelity/built_in_scenario.hpp"
#include "study/fidelity/check.hpp"
#include "study/statistics/proportion.hpp"

namespace bezant::fidelity {

namespace {

constexpr std::array<sim::PartsPerMillion, 3> attacker_shares{100'000, 200'000, 300'000};
constexpr std::uint32_t confirmations_max = 6;

struct Attempt {
    sim::PartsPerMillion share = 0;
    std::uint32_t confirmations = 0;
    bool is_delayed = false;
};

/// Returns what is tried. Few runs decide only about attempts that often succeed, and a difference
/// shows best with the highest share.
std::vector<Attempt> attempts_of(const Plan& plan) {
    std::vector<Attempt> attempts;
    for (const sim::PartsPerMillion share : attacker_shares) {
        if (plan.is_quick() && share != attacker_shares.back()) continue;
        for (std::uint32_t confirmations = 1; confirmations <= confirmations_max; ++confirmations)
            attempts.push_back({.share = share, .confirmations = confirmations});
    }
    // There a block needs longer than an attack can ignore.
    for (const std::uint32_t confirmations : {1U, 3U, 6U}) {
        if (!plan.is_quick() || confirmations == 3)
            attempts.push_back({.share = attacker_shares.back(),
                                .confirmations = confirmations,
                                .is_delayed = true});
    }
    return attempts;
}

/// What came out of some runs of an attempt.
struct Tally {
    std::uint64_t runs = 0;
    std::uint64_t successes = 0;
    double theory = 0;  ///< sum of the chances that the runs themselves give

    void add(const Tally& other) {
        runs += other.runs;
        successes += other.successes;
        theory += other.theory;
    }
};

Tally result_of(const Attempt& attempt, std::uint64_t seed, const Plan& plan) {
    sim::Scenario scenario = attack_scenario("majority", seed);
    scenario.attack.hash_share = attempt.share;
    scenario.attack.confirmations = attempt.confirmations;
    if (attempt.is_delayed) {
        scenario.participants = 6;
        scenario.topology.generator = "complete";
        scenario.link.latency_min = scenario.link.latency_max = seconds(20);
    }
    const sim::AttackOutcome outcome = outcome_of(scenario, plan);
    return {
        .runs = 1, .successes = outcome.succeeded ? 1U : 0U, .theory = outcome.theory_odds.value()};
}

Finding judge(const Attempt& attempt, const Tally& tally) {
    const auto interval =
        statistics::interval_of_proportion(tally.successes, tally.runs, confidence);
    const auto runs = static_cast<double>(tally.runs);
    const double theory = attempt.is_delayed
                              ? tally.theory / runs
                              : sim::double_spend_odds(attempt.share, attempt.confirmations);
    Finding finding{
        .what = fmt::format("{} %{}, {} confirmation{}", attempt.share / 10'000,
                            attempt.is_delayed ? " on slow links" : " of the hash rate",
                            attempt.confirmations, attempt.confirmations == 1 ? "" : "s"),
        .expected = percent * theory,
        .simulated = percent * static_cast<double>(tally.successes) / runs,
        .interval = {percent * interval.low, percent * interval.high},
        .samples = tally.runs};
    if (!attempt.is_delayed) {
        finding.wrong =
            WrongModel{"an attacker with a tenth more hash rate",
                       percent * sim::double_spend_odds(attempt.share + attempt.share / 10,
                                                        attempt.confirmations)};
    }
    return finding;
}

}  // namespace

std::vector<Finding> check_double_spend(const Plan& plan) {
    const std::vector<Attempt> attempts = attempts_of(plan);
    const std::uint32_t runs = plan.scaled(4'000, 400);
    // A job has many runs of one attempt, because a run takes less than a millisecond.
    constexpr std::uint32_t runs_of_job = 100;
    const std::uint32_t jobs_of_attempt = runs / runs_of_job;
    std::vector<Tally> tallies(attempts.size() * jobs_of_attempt);
    plan.runner(tallies.size(), [&](std::size_t job) {
        for (std::uint64_t i = 0; i < runs_of_job; ++i) {
            const std::uint64_t seed = plan.seed_of("double-spend", job * runs_of_job + i);
            tallies[job].add(result_of(attempts[job / jobs_of_attempt], seed, plan));
        }
    });
    std::vector<Finding> findings;
    for (std::size_t i = 0; i < attempts.size(); ++i) {
        Tally sum;
        for (std::uint32_t job = 0; job < jobs_of_attempt; ++job)
            sum.add(tallies[i * jobs_of_attempt + job]);
        findings.push_back(judge(attempts[i], sum));
    }
    return findings;
}

}  // namespace bezant::fidelity
