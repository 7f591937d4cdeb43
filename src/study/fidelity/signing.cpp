// SPDX-License-Identifier: Apache-2.0
// Compares signed networks with two closed forms.
//
// Finality. All pairs are linked, with one-way latencies L that obey the triangle inequality, and
// the chain is idle. A payment of p reaches the proposer l after 3 L(p, l): announcement, request,
// payment. Signer i prepares when it has the proposal, at t(i) = L(l, i). It casts each further
// vote when it has a quorum q of the phase before: t'(j) is the q-th smallest of t(i) + L(i, j).
// After three such steps (prepares, commits, seals) the first participant has the certificate. The
// form leaves out the time for signatures and disks, which the simulation has.
//
// Quorum. Each signer is online with the chance a, independently. So a quorum is online for the
// share of the time that is the sum over k >= q of C(N, k) a^k (1 - a)^(N - k). Payments come as a
// Poisson process, so the same share of them finds a quorum (Wolff 1982, "Poisson Arrivals See Time
// Averages"). The simulation counts those that are final within seconds.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "sim/topology/generators/generators.hpp"
#include "sim/world.hpp"
#include "study/fidelity/check.hpp"

namespace bezant::fidelity {

namespace {

/// One-way latencies in milliseconds.
using Latencies = std::vector<std::vector<double>>;

/// Draws places in a square. A link takes 20 ms and their distance, so at most about 230 ms.
Latencies drawn_latencies(std::uint32_t participants, Random random) {
    std::vector<std::array<double, 2>> places(participants);
    for (auto& place : places)
        for (double& coordinate : place) coordinate = static_cast<double>(random.below(150));
    Latencies latencies(participants, std::vector<double>(participants));
    for (std::size_t i = 0; i < participants; ++i) {
        for (std::size_t j = 0; j < i; ++j) {
            const double x = places[i][0] - places[j][0];
            const double y = places[i][1] - places[j][1];
            latencies[i][j] = latencies[j][i] = 20 + std::round(std::sqrt(x * x + y * y));
        }
    }
    return latencies;
}

sim::Graph graph_of(const Latencies& latencies) {
    const sim::Graph complete = *sim::complete(static_cast<std::uint32_t>(latencies.size()));
    std::vector<sim::LinkTraits> traits;
    for (const auto [low, high] : complete.edges())
        traits.push_back({milliseconds(std::llround(latencies[low][high])), std::nullopt});
    return {complete.node_count(), {complete.edges().begin(), complete.edges().end()}, traits};
}

/// Returns the milliseconds from a proposal until the first participant has its certificate.
double voting_time(const Latencies& latencies, std::size_t signers, std::size_t proposer) {
    std::vector<double> times = latencies[proposer];
    for (int phase = 0; phase < 3; ++phase) {
        std::vector<double> next;
        for (const std::vector<double>& to_receiver : latencies) {
            std::vector<double> arrivals;
            for (std::size_t i = 0; i < signers; ++i) arrivals.push_back(times[i] + to_receiver[i]);
            std::ranges::sort(arrivals);
            next.push_back(arrivals[quorum_of(signers) - 1]);
        }
        times = std::move(next);
    }
    return std::ranges::min(times);
}

sim::Scenario signed_scenario(std::uint32_t signers, std::uint32_t participants,
                              std::uint64_t seed) {
    sim::Scenario scenario;
    scenario.seed = seed;
    scenario.participants = participants;
    scenario.checkers = false;
    scenario.network.signers = signers;
    scenario.participant.ping_interval = scenario.participant.fee_floor_interval = {};
    scenario.workload.kind = sim::WorkloadKind::stream;
    return scenario;
}

/// Lets each participant pay once on a drawn network. Returns the mean time to finality in
/// milliseconds: by the closed form, and simulated.
std::array<double, 2> finality_of_run(std::uint32_t signers, std::uint64_t seed, const Plan& plan) {
    constexpr Duration pause = seconds(10);
    const std::uint32_t participants = signers + 3;
    const Latencies latencies = drawn_latencies(participants, Random{seed}.stream("places"));
    sim::Scenario scenario = signed_scenario(signers, participants, seed);
    scenario.workload.duration = pause * (participants + 1);
    double expected = 0;
    for (std::uint32_t height = 1; height <= participants; ++height) {
        const std::uint32_t payer = participants - height;
        const std::uint32_t proposer = height % signers;
        scenario.actions.push_back({.kind = sim::ActionKind::pay,
                                    .at = pause * height,
                                    .participant = payer,
                                    .payee = (payer + 1) % participants});
        expected += 3 * latencies[payer][proposer] + voting_time(latencies, signers, proposer);
    }
    if (plan.modify) plan.modify(scenario);
    const auto summary = sim::World{scenario, graph_of(latencies)}.run();
    CHECK(summary, "signers agree if nothing fails");
    return {expected / participants,
            static_cast<double>(summary->finality.times.mean.microseconds) / 1e3};
}

double chance_of_quorum(std::uint32_t signers, double online) {
    double chance = 0;
    double ways = 1;  // C(signers, present)
    for (std::uint32_t present = signers; present >= quorum_of(signers); --present) {
        chance += ways * std::pow(online, present) * std::pow(1 - online, signers - present);
        ways = ways * present / (signers - present + 1);
    }
    return chance;
}

/// Returns how many payments of a run under churn were final within seconds, and how many were
/// made.
std::array<double, 2> prompt_payments(std::uint32_t signers, std::uint64_t seed, const Plan& plan) {
    // A signer who returns listens for 3 s, and each absent proposer may cost a round.
    constexpr Duration prompt = seconds(20);
    constexpr std::int64_t hour = 3'600;
    sim::Scenario scenario = signed_scenario(signers, std::max(signers, 5U), seed);
    scenario.churn = {.until = seconds(12 * hour),
                      .online_mean = seconds(3 * hour / 2),
                      .offline_mean = seconds(hour / 2)};
    scenario.workload.duration = scenario.churn.until;
    scenario.workload.payments_per_1000_seconds = 1;
    if (plan.modify) plan.modify(scenario);
    sim::World world{scenario, *sim::complete(scenario.participants)};
    const auto summary = world.run();
    CHECK(summary, "signers agree when all are back");

    const Archive& archive = world.archive();
    const Time start = world.now() - world.elapsed();
    double prompt_ones = 0;
    for (BlockIndex block = world.common_tip(); block != genesis_index;
         block = archive.blocks()[block].parent) {
        const Duration final_at = world.history(block)->final_at.value() - start;
        for (const TransactionIndex payment : archive.body(block).subspan(1))
            prompt_ones += final_at - world.made_at(payment).value() < prompt ? 1 : 0;
    }
    return {prompt_ones, static_cast<double>(summary->transactions.created)};
}

std::string signers_text(std::uint32_t signers) {
    return fmt::format("{} signer{}, quorum {}", signers, signers == 1 ? "" : "s",
                       quorum_of(signers));
}

}  // namespace

std::vector<Finding> check_finality(const Plan& plan) {
    const std::uint32_t runs = plan.scaled(5, 2);
    std::vector<Finding> findings;
    for (std::uint32_t signers = 1; signers <= signers_max; signers += plan.is_quick() ? 3U : 1U) {
        const std::string what = signers_text(signers);
        std::vector<std::array<double, 2>> times(runs);
        plan.runner(runs, [&](std::size_t i) {
            times[i] = finality_of_run(signers, plan.seed_of(what, i), plan);
        });
        statistics::SampleMean expected;
        statistics::SampleMean excess;
        for (const auto& [by_form, simulated] : times) {
            expected.add(by_form);
            excess.add(simulated - by_form);
        }
        const auto [low, high] = excess.interval(confidence).value();
        findings.push_back({.what = what,
                            .expected = expected.mean(),
                            .simulated = expected.mean() + excess.mean(),
                            .interval = {expected.mean() + low, expected.mean() + high},
                            .samples = runs,
                            .tolerance = 0.05});
    }
    return findings;
}

std::vector<Finding> check_quorum(const Plan& plan) {
    constexpr double online = 0.75;
    const std::uint32_t runs = plan.scaled(300, 30);
    std::vector<Finding> findings;
    for (const std::uint32_t signers : {1U, 2U, 4U, 7U}) {
        const std::string what = signers_text(signers);
        std::vector<std::array<double, 2>> counts(runs);
        plan.runner(runs, [&](std::size_t i) {
            counts[i] = prompt_payments(signers, plan.seed_of("churn of " + what, i), plan);
        });
        statistics::SampleMean prompt_shares;
        for (const auto& [prompt, all] : counts) prompt_shares.add(percent * prompt / all);
        findings.push_back(
            {.what = what,
             .expected = percent * chance_of_quorum(signers, online),
             .simulated = prompt_shares.mean(),
             .interval = interval_of_shares(prompt_shares),
             .samples = runs,
             .wrong = WrongModel{"signers who are online for a tenth less",
                                 percent * chance_of_quorum(signers, 0.9 * online)}});
    }
    return findings;
}

}  // namespace bezant::fidelity
