// SPDX-License-Identifier: Apache-2.0
// The revenue of miners that keep blocks secret by other rules than selfish mining: the stubborn
// strategies of Nayak, Kumar, Miller, Shi 2016, and the optimal one of Sapirshtein, Sompolinsky,
// Zohar 2016. For these there is no closed formula. Each run gives the theory for the tie share
// that it measured (sim/attacks/theory/race_chain.hpp, race_solver.hpp).
#include <fmt/format.h>

#include <array>
#include <vector>

#include "sim/attacks/theory/best_strategy.hpp"
#include "study/fidelity/built_in_scenario.hpp"
#include "study/fidelity/check.hpp"
#include "study/statistics/sample_mean.hpp"

namespace bezant::fidelity {

namespace {

/// A built-in scenario with other shares.
struct Contest {
    std::string_view scenario;
    sim::PartsPerMillion share = 0;
    sim::PartsPerMillion tie_share = 0;
};

constexpr std::array<Contest, 12> contests{{
    {"lead-stubborn", 350'000, 500'000},
    {"lead-stubborn", 450'000, 0},
    {"equal-fork-stubborn", 350'000, 500'000},
    {"equal-fork-stubborn", 450'000, 0},
    {"stubborn", 350'000, 1'000'000},
    {"stubborn", 450'000, 500'000},
    {"stubborn", 450'000, 0},
    {"trail-stubborn", 350'000, 0},
    {"trail-stubborn", 450'000, 500'000},
    {"optimal-selfish", 350'000, 0},
    {"optimal-selfish", 450'000, 0},
    {"optimal-selfish", 450'000, 500'000},
}};

/// Returns what is simulated. With nearly half of the hash rate revenues differ so much from run to
/// run that few runs decide nothing.
std::vector<Contest> contests_of(const Plan& plan) {
    std::vector<Contest> chosen;
    for (const Contest& contest : contests)
        if (!plan.is_quick() || contest.share < 400'000) chosen.push_back(contest);
    return chosen;
}

/// Returns the revenue of the contest's strategy with this share of the hash rate.
double theory_of(const Contest& contest, double share) {
    const sim::RaceOdds odds{.share = share, .tie_share = contest.tie_share / 1e6};
    if (contest.scenario == "optimal-selfish") return sim::best_strategy(odds).revenue;
    const bool is_both = contest.scenario == "stubborn";
    return sim::SelfishStrategy{{.in_lead = is_both || contest.scenario == "lead-stubborn",
                                 .in_tie = is_both || contest.scenario == "equal-fork-stubborn",
                                 .trail = contest.scenario == "trail-stubborn" ? 1U : 0U}}
        .revenue(odds);
}

double simulated_revenue(const Contest& contest, std::uint64_t seed, const Plan& plan) {
    sim::Scenario scenario = attack_scenario(contest.scenario, seed);
    scenario.attack.hash_share = contest.share;
    scenario.attack.gamma = contest.tie_share;
    scenario.workload.blocks = plan.scaled(2'000, 400);
    scenario.workload.payments_max = 0;
    scenario.workload.payments_per_1000_seconds = 0;
    return figure_of(outcome_of(scenario, plan), "revenue_share");
}

Finding judge_contest(const Contest& contest, std::span<const double> revenues) {
    statistics::SampleMean sample;
    for (const double revenue : revenues) sample.add(percent * revenue);
    const double share = contest.share / 1e6;
    std::optional<WrongModel> wrong;
    if (contest.share < 400'000)
        wrong = {"an attacker with a tenth more hash rate",
                 percent * theory_of(contest, 1.1 * share)};
    return {.what = fmt::format("{}, {} %, gamma {:.1f}", contest.scenario, contest.share / 10'000,
                                contest.tie_share / 1e6),
            .expected = percent * theory_of(contest, share),
            .simulated = sample.mean(),
            .interval = interval_of_shares(sample),
            .samples = sample.count(),
            .wrong = wrong};
}

}  // namespace

std::vector<Finding> check_strategies(const Plan& plan) {
    const std::vector<Contest> chosen = contests_of(plan);
    const std::uint32_t runs = plan.scaled(30, 24);
    std::vector<double> revenues(chosen.size() * runs);
    plan.runner(revenues.size(), [&](std::size_t i) {
        revenues[i] = simulated_revenue(chosen[i / runs], plan.seed_of("strategies", i), plan);
    });
    std::vector<Finding> findings;
    for (std::size_t i = 0; i < chosen.size(); ++i)
        findings.push_back(judge_contest(chosen[i], std::span{revenues}.subspan(i * runs, runs)));
    return findings;
}

}  // namespace bezant::fidelity
