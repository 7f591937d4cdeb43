// SPDX-License-Identifier: Apache-2.0
// Compares the time to confirmation with a queue. Payments arrive as a Poisson process, a for each
// block on average. Blocks are found as another, with the mean time T between them, and each takes
// up to B payments. So a / B is the load.
//
// If payments are served in order, one that finds q others waiting needs floor(q / B) + 1 blocks,
// and so that many times T. Any other order gives the same mean. Between two payments each next
// event is a block with the chance 1 / (1 + a), which gives the distribution of q from that of the
// payment before. A run makes a fixed number of payments and mines until all are confirmed. So the
// mean is exact also beyond the capacity, where a queue has no steady state.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>

#include "core/base/check.hpp"
#include "sim/topology/generators/generators.hpp"
#include "sim/world.hpp"
#include "study/fidelity/check.hpp"
#include "study/fidelity/mined_world.hpp"

namespace bezant::fidelity {

namespace {

constexpr std::uint32_t queue_interval_s = 500;
constexpr std::uint32_t queue_payments = 300;
constexpr std::uint32_t queue_room = 10;
/// Header, coinbase and ten and a half payments with one input and two outputs.
constexpr std::uint32_t queue_block_bytes = 2'600;
constexpr std::array<std::uint32_t, 6> queue_arrivals{1, 3, 5, 8, 10, 20};  ///< for each block

/// Returns the mean time to confirmation in seconds.
double queue_wait(double arrivals, std::uint32_t room) {
    const double block_first = 1 / (1 + arrivals);
    std::vector<double> waiting{1.0};  // the chance that a payment finds so many others
    double blocks = 0;
    for (std::uint32_t payment = 0; payment < queue_payments; ++payment) {
        for (std::size_t others = 0; others < waiting.size(); ++others) {
            const std::size_t needed = others / room + 1;
            blocks += waiting[others] * static_cast<double>(needed);
        }
        waiting.insert(waiting.begin(), 0.0);
        for (std::size_t length = waiting.size() - 1; length > 0; --length) {
            const double served = waiting[length] * block_first;
            waiting[length] -= served;
            waiting[length - std::min<std::size_t>(length, room)] += served;
        }
    }
    return blocks / queue_payments * queue_interval_s;
}

double simulated_wait(std::uint32_t arrivals, std::uint64_t seed, const Plan& plan) {
    // Payments end within six standard deviations, and then the blocks have room for all of them.
    const double paying = static_cast<double>(queue_payments) / arrivals;
    const double blocks =
        paying + 6 * std::sqrt(paying + paying / arrivals) + 2.0 * queue_payments / queue_room;
    sim::Scenario scenario = mining_scenario(3, static_cast<std::uint32_t>(blocks), seed);
    scenario.network.block_interval_seconds = queue_interval_s;
    scenario.network.block_bytes_max = queue_block_bytes;
    sim::WorkloadSettings& workload = scenario.workload;
    workload.payments_per_1000_seconds = arrivals * 1'000 / queue_interval_s;
    workload.payments_max = queue_payments;
    // With small amounts one coin is enough for each payment, so all have the same size.
    workload.amount_min = workload.amount_max = workload.fee_max = workload.fee_min;
    if (plan.modify) plan.modify(scenario);
    sim::World world{scenario, *sim::complete(scenario.participants)};
    const auto summary = world.run();
    CHECK(summary, "miners that learn of blocks at once agree on a chain");
    return static_cast<double>(summary->confirmation.mean.microseconds) / 1e6;
}

}  // namespace

std::vector<Finding> check_confirmation(const Plan& plan) {
    const std::uint32_t runs = plan.scaled(300, 30);
    std::vector<Finding> findings;
    for (const std::uint32_t arrivals : queue_arrivals) {
        const std::string what =
            fmt::format("load {} % of the blocks' capacity", 100 * arrivals / queue_room);
        std::vector<double> waits(runs);
        plan.runner(runs, [&](std::size_t i) {
            waits[i] = simulated_wait(arrivals, plan.seed_of(what, i), plan);
        });
        statistics::SampleMean mean;
        for (const double wait : waits) mean.add(wait);
        findings.push_back({.what = what,
                            .expected = queue_wait(arrivals, queue_room),
                            .simulated = mean.mean(),
                            .interval = mean.interval(confidence).value(),
                            .samples = runs,
                            .wrong = WrongModel{"a fifth less room in a block",
                                                queue_wait(arrivals, queue_room * 4 / 5)}});
    }
    return findings;
}

}  // namespace bezant::fidelity
