// SPDX-License-Identifier: Apache-2.0
// How many buckets of a victim's address book an attacker reaches by its own messages, depending on
// the number of its network groups: Heilman, Kendler, Zohar, Goldberg 2015, "Eclipse attacks on
// Bitcoin's peer-to-peer network", section 4.
#include <fmt/format.h>

#include <array>

#include "sim/attacks/theory/eclipse_model.hpp"
#include "study/fidelity/built_in_scenario.hpp"
#include "study/fidelity/check.hpp"
#include "study/statistics/sample_mean.hpp"

namespace bezant::fidelity {

namespace {

constexpr std::array<std::uint32_t, 4> group_counts{2, 4, 8, 16};

double buckets_reached(std::uint32_t groups, std::uint64_t seed, const Plan& plan) {
    sim::Scenario scenario = attack_scenario("eclipse", seed);
    scenario.attack.groups = groups;
    const sim::AttackOutcome outcome = outcome_of(scenario, plan);
    return figure_of(outcome, "new_buckets") - figure_of(outcome, "relayed_buckets");
}

Finding judge_reach(std::uint32_t groups, std::span<const double> buckets) {
    statistics::SampleMean sample;
    for (const double count : buckets) sample.add(count);
    const AddressBookLimits limits = attack_scenario("eclipse", 1).participant.address_book;
    return {.what = fmt::format("{} network groups", groups),
            .expected = sim::buckets_in_reach(limits, groups),
            .simulated = sample.mean(),
            .interval = sample.interval(confidence).value(),
            .samples = sample.count(),
            .wrong = WrongModel{"an attacker with one more network group",
                                sim::buckets_in_reach(limits, groups + 1)}};
}

}  // namespace

std::vector<Finding> check_eclipse(const Plan& plan) {
    const std::uint32_t runs = plan.scaled(30, 8);
    std::vector<double> buckets(group_counts.size() * runs);
    plan.runner(buckets.size(), [&](std::size_t i) {
        buckets[i] = buckets_reached(group_counts[i / runs], plan.seed_of("eclipse", i), plan);
    });
    std::vector<Finding> findings;
    for (std::size_t i = 0; i < group_counts.size(); ++i)
        findings.push_back(
            judge_reach(group_counts[i], std::span{buckets}.subspan(i * runs, runs)));
    return findings;
}

}  // namespace bezant::fidelity
