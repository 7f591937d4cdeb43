// SPDX-License-Identifier: Apache-2.0
// The revenue of selfish mining, and the share of the hash rate from which on it pays: Eyal & Sirer
// 2014, "Majority is not enough", equation 8 and observation 1.
#include <fmt/format.h>

#include <array>

#include "core/base/check.hpp"
#include "sim/attacks/support/tie_network.hpp"
#include "sim/attacks/theory/odds.hpp"
#include "sim/topology/topology_spec.hpp"
#include "study/fidelity/built_in_scenario.hpp"
#include "study/fidelity/check.hpp"
#include "study/statistics/sample_mean.hpp"

namespace bezant::fidelity {

namespace {

constexpr std::array<sim::PartsPerMillion, 8> shares{100'000, 150'000, 200'000, 250'000,
                                                     300'000, 350'000, 400'000, 450'000};
constexpr std::array<sim::PartsPerMillion, 3> tie_shares{0, 500'000, 1'000'000};

struct Cell {
    sim::PartsPerMillion share = 0;
    sim::PartsPerMillion tie_share = 0;  ///< the desired gamma
    double reached = 0;  ///< the nearest possible gamma with this number of participants
    bool at_threshold = false;
};

/// Returns a scenario with hundreds of blocks, so that the blocks still secret at the end hardly
/// matter.
sim::Scenario scenario_of(const Cell& cell, std::uint32_t blocks, std::uint64_t seed) {
    sim::Scenario scenario = attack_scenario("selfish", seed);
    scenario.attack.hash_share = cell.share;
    scenario.attack.gamma = cell.tie_share;
    scenario.workload.blocks = blocks;
    scenario.workload.payments_max = 0;
    scenario.workload.payments_per_1000_seconds = 0;
    return scenario;
}

double tie_share_reached(sim::PartsPerMillion tie_share) {
    sim::Scenario scenario = scenario_of({.share = shares.front(), .tie_share = tie_share}, 1, 1);
    Random random{1};
    auto topology = sim::topology_from_spec(scenario.topology.generator, scenario.participants,
                                            random, nullptr);
    CHECK(topology, "the built-in topology is valid");
    return sim::make_tie_network(scenario, topology->graph, tie_share).tie_share / 1e6;
}

/// Returns few cells, so that each can have many runs.
std::vector<Cell> quick_cells() {
    std::vector<Cell> cells{{.share = 250'000},
                            {.share = 350'000},
                            {.share = 250'000, .tie_share = 500'000},
                            {.share = 350'000, .tie_share = 500'000}};
    for (Cell& cell : cells) cell.reached = tie_share_reached(cell.tie_share);
    return cells;
}

/// Returns all shares for each gamma, and the threshold from which on selfish mining pays.
std::vector<Cell> all_cells() {
    std::vector<Cell> cells;
    for (const sim::PartsPerMillion tie_share : tie_shares) {
        const double reached = tie_share_reached(tie_share);
        for (const sim::PartsPerMillion share : shares)
            cells.push_back({.share = share, .tie_share = tie_share, .reached = reached});
        const double threshold = sim::selfish_threshold(reached);
        cells.push_back({.share = static_cast<sim::PartsPerMillion>(threshold * 1e6),
                         .tie_share = tie_share,
                         .reached = reached,
                         .at_threshold = true});
    }
    return cells;
}

double revenue_of(const Cell& cell, std::uint64_t seed, const Plan& plan) {
    return figure_of(outcome_of(scenario_of(cell, plan.scaled(1'000, 300), seed), plan),
                     "revenue_share");
}

/// Compares the simulated revenue with theory. At the threshold the revenue equals the share of the
/// hash rate.
Finding judge(const Cell& cell, std::span<const double> revenues) {
    statistics::SampleMean sample;
    for (const double revenue : revenues) sample.add(percent * revenue);
    const double share = cell.share / 1e6;
    const auto earned_with = [&](double hash_share) {
        return percent * sim::selfish_revenue({.share = hash_share, .tie_share = cell.reached});
    };
    return {
        .what = fmt::format("{:.1f} % of the hash rate, gamma {:.2f}{}", percent * share,
                            cell.reached, cell.at_threshold ? " *" : ""),
        .expected = cell.at_threshold ? percent * share : earned_with(share),
        .simulated = sample.mean(),
        .interval = interval_of_shares(sample),
        .samples = sample.count(),
        .wrong = WrongModel{"an attacker with a tenth more hash rate", earned_with(1.1 * share)}};
}

}  // namespace

std::vector<Finding> check_selfish_mining(const Plan& plan) {
    const std::vector<Cell> cells = plan.is_quick() ? quick_cells() : all_cells();
    const std::uint32_t runs = plan.scaled(40, 24);
    std::vector<double> revenues(cells.size() * runs);
    plan.runner(revenues.size(), [&](std::size_t i) {
        revenues[i] = revenue_of(cells[i / runs], plan.seed_of("selfish", i), plan);
    });
    std::vector<Finding> findings;
    for (std::size_t i = 0; i < cells.size(); ++i)
        findings.push_back(judge(cells[i], std::span{revenues}.subspan(i * runs, runs)));
    return findings;
}

}  // namespace bezant::fidelity
