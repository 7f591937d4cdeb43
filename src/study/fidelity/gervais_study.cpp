// SPDX-License-Identifier: Apache-2.0
// Gervais et al. 2016, "On the Security and Performance of Proof of Work Blockchains", simulate
// Bitcoin's network of 2015 with blocks of several sizes. The scenario "gervais" has their values.
// Blocks of 8 MB differ: when a participant asks a second peer for a late block, the study's first
// peer uploads its copy all the same, so that useless copies fill the uploads. The smallest blocks
// spread up to a tenth faster here, since fewer participants have very few links
// (docs/scenarios.md).
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <span>
#include <vector>

#include "core/base/check.hpp"
#include "study/fidelity/built_in_scenario.hpp"
#include "study/fidelity/check.hpp"
#include "study/statistics/proportion.hpp"
#include "study/statistics/sample_mean.hpp"

namespace bezant::fidelity {

namespace {

constexpr std::uint32_t networks = 8;  ///< a run each

/// A row of the study's table "standard relay".
struct Row {
    std::string_view what;
    std::uint32_t block_bytes = 0;
    std::uint32_t interval_s = 0;
    double median_s = 0;  ///< median over participants of the mean time until they have a block
    double stale_percent = 0;     ///< of all blocks
    std::uint32_t blocks = 0;     ///< to simulate in each network
    bool median_differs = false;  ///< as documented
    bool stale_differs = false;
};

constexpr std::array<Row, 5> rows{{{"0.1 MB in 10 min", 100'000, 600, 3.18, 0.32, 1'000, true},
                                   {"0.1 MB in 1 min", 100'000, 60, 3.31, 3.31, 1'000},
                                   {"0.1 MB in 10 s", 100'000, 10, 4.28, 17.4, 500},
                                   {"1 MB in 10 min", 1'000'000, 600, 27.7, 3.17, 500},
                                   {"8 MB in 10 min", 8'000'000, 600, 572, 30.0, 300, true, true}}};

/// Adds up, for each participant, the times from finding a block until it has it.
struct Delays final : sim::RelayObserver {
    explicit Delays(const sim::RelayWorld& the_world)
        : world(the_world), sums_us(world.network().size()), blocks(world.network().size()) {}

    void reached(sim::RelayBlockIndex block, sim::ParticipantId who, std::uint64_t at_us) override {
        sums_us[who] += at_us - world.engine().blocks()[block].found_us;
        ++blocks[who];
    }

    [[nodiscard]] double median_s() const {
        std::vector<double> means;
        for (std::size_t who = 0; who < blocks.size(); ++who) {
            means.push_back(static_cast<double>(sums_us[who]) / 1e6 /
                            static_cast<double>(std::max<std::uint64_t>(1, blocks[who])));
        }
        std::ranges::nth_element(means, means.begin() + std::ssize(means) / 2);
        return means[means.size() / 2];
    }

    const sim::RelayWorld& world;
    std::vector<std::uint64_t> sums_us;
    std::vector<std::uint64_t> blocks;
};

struct Measured {
    double median_s = 0;
    std::uint64_t stale = 0;
    std::uint64_t mined = 0;
};

Measured run(const Row& row, std::uint64_t seed, const Plan& plan) {
    sim::Scenario scenario = built_in_scenario("gervais", seed);
    scenario.network.hashes_per_block = *scenario.network.hashes_per_block * row.interval_s / 600;
    scenario.relay.block_bytes = row.block_bytes;
    scenario.workload.blocks = plan.scaled(row.blocks, 20);
    sim::RelayWorld world = relay_world_of(scenario, plan);
    Delays delays{world};
    world.watch(delays);
    const auto summary = world.run();
    CHECK(summary, "blocks spread faster than they are found");
    return {.median_s = delays.median_s(),
            .stale = summary->blocks.stale,
            .mined = summary->blocks.mined};
}

Finding median_of(const Row& row, std::span<const Measured> results) {
    statistics::SampleMean mean;
    for (const Measured& result : results) mean.add(result.median_s);
    std::optional<WrongModel> wrong;
    if (!row.median_differs)
        wrong = {"blocks that take a third longer to spread", row.median_s * 4 / 3};
    return {.what = fmt::format("{}: median, s", row.what),
            .expected = row.median_s,
            .simulated = mean.mean(),
            .interval = mean.interval(confidence).value(),
            .samples = mean.count(),
            .wrong = wrong,
            .known_to_differ = row.median_differs};
}

Finding stale_of(const Row& row, std::span<const Measured> results) {
    std::uint64_t stale = 0;
    std::uint64_t mined = 0;
    for (const Measured& result : results) {
        stale += result.stale;
        mined += result.mined;
    }
    const auto interval = statistics::interval_of_proportion(stale, mined, confidence);
    return {.what = fmt::format("{}: stale, %", row.what),
            .expected = row.stale_percent,
            .simulated = percent * static_cast<double>(stale) / static_cast<double>(mined),
            .interval = {percent * interval.low, percent * interval.high},
            .samples = mined,
            .known_to_differ = row.stale_differs};
}

}  // namespace

std::vector<Finding> check_gervais_study(const Plan& plan) {
    std::vector<Measured> results(rows.size() * networks);
    plan.runner(results.size(), [&](std::size_t i) {
        results[i] = run(rows[i / networks], plan.seed_of("block-size", i), plan);
    });
    std::vector<Finding> findings;
    for (std::size_t i = 0; i < rows.size(); ++i) {
        const auto of_row = std::span{results}.subspan(i * networks, networks);
        findings.push_back(median_of(rows[i], of_row));
        findings.push_back(stale_of(rows[i], of_row));
    }
    return findings;
}

}  // namespace bezant::fidelity
