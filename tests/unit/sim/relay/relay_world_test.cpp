// SPDX-License-Identifier: Apache-2.0
#include "sim/relay/relay_world.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>

#include "sim/scenario/resolved_network.hpp"
#include "sim/scenario_file.hpp"
#include "sim/topology/generators/generators.hpp"
#include "sim/topology/generators/geographic.hpp"
#include "tests/unit/sim/scenarios.hpp"

namespace bezant::sim {
namespace {

RegionModel internet() { return *regions_from_toml(*built_in_file("internet_2019.toml")); }

/// The built-in region model.
Scenario internet_scenario(std::uint32_t participants, std::uint32_t blocks) {
    Scenario scenario = *scenario_from_toml(*built_in_file("internet.toml"), "internet.toml");
    scenario.participants = participants;
    scenario.workload.blocks = blocks;
    return scenario;
}

Topology topology_of(const Scenario& scenario, const RegionModel& regions) {
    Random random = Random{scenario.seed}.stream("topology");
    return *geographic(scenario.participants, regions, random);
}

/// A single region, in which every message takes 100 ms and the upload is 1 Mbit/s.
RegionModel one_region() {
    RegionModel model;
    model.regions.push_back({.name = "here",
                             .share_ppm = one_million,
                             .upload_bps = 1'000'000,
                             .download_bps = 2'000'000});
    model.mean_latency.push_back(milliseconds(100));
    return model;
}

/// Only participant 0 mines. It finds one block of 125,000 bytes, whose upload takes a second.
Scenario one_block(std::uint32_t participants) {
    Scenario scenario;
    scenario.participants = participants;
    scenario.workload.kind = WorkloadKind::stream;
    scenario.model = Model::relay;
    scenario.workload.blocks = 1;
    scenario.mining.miners = 1;
    scenario.relay.block_bytes = 125'000;
    return scenario;
}

struct Arrivals final : RelayObserver {
    void reached(RelayBlockIndex block, ParticipantId who, std::uint64_t at_us) override {
        if (block == 1) at[who] = static_cast<std::int64_t>(at_us);
    }
    std::map<ParticipantId, std::int64_t> at;
};

/// Returns when each participant of a star around participant 0 has the block, in milliseconds
/// after it was found.
std::vector<std::int64_t> arrivals_in_star(const Scenario& scenario) {
    const RegionModel regions = one_region();
    RelayWorld world{scenario, resolved_network(Topology{*star(scenario.participants), {}, {}},
                                                regions, scenario)};
    Arrivals arrivals;
    world.watch(arrivals);
    (void)world.run();
    std::vector<std::int64_t> times;
    for (ParticipantId who = 1; who < scenario.participants; ++who)
        times.push_back((arrivals.at.at(who) - arrivals.at.at(0)) / 1'000);
    std::ranges::sort(times);
    return times;
}

TEST(RelayWorld, UploadsOneBlockAfterTheOther) {
    const Scenario scenario = one_block(4);
    // An announcement and a request, then a second for each upload, and the latency.
    EXPECT_EQ(arrivals_in_star(scenario), (std::vector<std::int64_t>{1'300, 2'300, 3'300}));
}

TEST(RelayWorld, BeginsAnUploadAfterTheLastArrivalIfSetTo) {
    Scenario scenario = one_block(4);
    scenario.relay.one_at_a_time = true;
    EXPECT_EQ(arrivals_in_star(scenario), (std::vector<std::int64_t>{1'300, 2'400, 3'500}));
    scenario.relay.send_time = milliseconds(50);
    scenario.relay.message_time = milliseconds(7);
    EXPECT_EQ(arrivals_in_star(scenario), (std::vector<std::int64_t>{1'364, 2'514, 3'664}));
}

TEST(RelayWorld, TakesTimeForTheBytesOfSmallMessagesIfTheyHaveAny) {
    Scenario scenario = one_block(2);
    scenario.relay.message_bytes = 1'250;  // 10 ms for the announcement, and for the request
    EXPECT_EQ(arrivals_in_star(scenario), (std::vector<std::int64_t>{1'300 + 2 * 10}));
}

TEST(RelayWorld, RequestsABlockFromTheFasterOfTwoPeersThatAnnounceIt) {
    Scenario scenario = one_block(4);
    // Participant 0 sends its block to 1 and 2 at once, and they send it to 3.
    const auto link = [](std::int64_t latency_ms, std::uint64_t bps) {
        return LinkTraits{.latency = milliseconds(latency_ms), .bandwidth = both_ways(bps)};
    };
    const Graph graph{4,
                      {{0, 1}, {0, 2}, {1, 3}, {2, 3}},
                      {link(10, 0), link(11, 0), link(10, 100'000), link(10, 1'000'000)}};
    const auto reaches_last = [&] {
        RelayWorld world{scenario,
                         resolved_network(Topology{graph, {}, {}}, one_region(), scenario)};
        Arrivals arrivals;
        world.watch(arrivals);
        (void)world.run();
        return (arrivals.at.at(3) - arrivals.at.at(0)) / 1'000;
    };
    EXPECT_EQ(reaches_last(), 3 * 10 + 3 * 10 + 10'000) << "from 1, which has it first";
    scenario.relay.message_bytes = 125;  // 10 ms from participant 1, 1 ms from participant 2
    EXPECT_EQ(reaches_last(), 3 * 11 + 3 * 10 + 2 * 1 + 1'000);
}

TEST(RelayWorld, SendsCompactBlocksToParticipantsThatReadThem) {
    Scenario scenario = one_block(2);
    scenario.relay.compact_share = one_million;
    scenario.relay.compact_bytes = 12'500;  // a tenth of a second
    EXPECT_EQ(arrivals_in_star(scenario), (std::vector<std::int64_t>{400}));
}

TEST(RelayWorld, RequestsTheMissingPartOfACompactBlock) {
    Scenario scenario = one_block(2);
    scenario.relay.compact_share = one_million;
    scenario.relay.compact_bytes = 12'500;
    scenario.relay.failure_staying = one_million;
    scenario.relay.missing_staying = {500'000};  // half of the block: half a second
    EXPECT_EQ(arrivals_in_star(scenario), (std::vector<std::int64_t>{400 + 200 + 500}));
}

/// Returns when participant 1 has the block of participant 0, its only neighbour, in milliseconds.
std::int64_t arrival_over(const LinkTraits& link, const Scenario& scenario) {
    RelayWorld world{scenario, resolved_network(Topology{Graph{2, {{0, 1}}, {link}}, {}, {}},
                                                one_region(), scenario)};
    Arrivals arrivals;
    world.watch(arrivals);
    (void)world.run();
    return (arrivals.at.at(1) - arrivals.at.at(0)) / 1'000;
}

TEST(RelayWorld, TakesLatencyAndBandwidthOfTheLink) {
    const Scenario scenario = one_block(2);
    const LinkTraits slow{.latency = seconds(5), .bandwidth = both_ways(500'000)};
    EXPECT_EQ(arrival_over(slow, scenario), 3 * 5'000 + 2'000);
    const LinkTraits uneven{.latency = seconds(1), .bandwidth = LinkBandwidth{250'000, 1}};
    EXPECT_EQ(arrival_over(uneven, scenario), 3 * 1'000 + 4'000);
    const LinkTraits unlimited{.latency = milliseconds(10), .bandwidth = {}};
    EXPECT_EQ(arrival_over(unlimited, scenario), 3 * 10);
}

TEST(RelayWorld, TakesWhatTheFileLeavesOutFromTheKeysOfLinks) {
    Scenario scenario = one_block(2);
    scenario.link.latency_min = scenario.link.latency_max = milliseconds(70);
    scenario.link.bandwidth_bps = 2'000'000;
    EXPECT_EQ(arrival_over({}, scenario), 3 * 70 + 500);
    EXPECT_EQ(arrival_over({.latency = seconds(1), .bandwidth = {}}, scenario), 3 * 1'000 + 500);
    EXPECT_EQ(arrival_over({.latency = {}, .bandwidth = both_ways(1'000'000)}, scenario),
              3 * 70 + 1'000);
}

TEST(RelayWorld, DelaysMessagesByJitterAndLoss) {
    Scenario scenario = one_block(2);
    const LinkTraits link{.latency = milliseconds(10), .bandwidth = {}};
    scenario.link.jitter = seconds(1);
    EXPECT_GT(arrival_over(link, scenario), 100);
    EXPECT_LE(arrival_over(link, scenario), 3 * 1'010);
    scenario.link.jitter = {};
    scenario.link.loss = 999'000;
    scenario.link.retransmit_after = seconds(1);
    EXPECT_GT(arrival_over(link, scenario), 10'000);
}

TEST(RelayNetwork, KeepsTheRegionsBandwidthWhenAKeyGivesTheLatency) {
    const auto link_of = [](const Scenario& scenario) {
        return resolved_network({*star(2), {}, {0, 0}}, one_region(), scenario).graph.traits(0);
    };
    Scenario scenario = one_block(2);
    const LinkTraits regional = link_of(scenario);
    ASSERT_TRUE(regional.latency && regional.bandwidth);
    scenario.link.latency_max = milliseconds(90);
    EXPECT_EQ(link_of(scenario), (LinkTraits{.latency = {}, .bandwidth = regional.bandwidth}));
}

TEST(RelayWorld, PushesABlockInOneLatencyInsteadOfThree) {
    const auto last_arrival_ms = [](RelayPush push) {
        Scenario scenario = one_block(3);
        scenario.relay.push = push;
        const LinkTraits link{.latency = milliseconds(100), .bandwidth = {}};
        RelayWorld world{scenario, Topology{Graph{3, {{0, 1}, {1, 2}}, {link, link}}, {}, {}}};
        return world.run().value().nine_tenths.microseconds / 1'000;
    };
    EXPECT_EQ(last_arrival_ms(RelayPush::none), 600);
    EXPECT_EQ(last_arrival_ms(RelayPush::miner), 400);
    EXPECT_EQ(last_arrival_ms(RelayPush::all), 200);
}

TEST(RelayNetwork, LetsASenderGoOnWhileASlowReceiverIsStillDownloading) {
    Topology topology{*star(3), {}, {0, 0, 0}};
    topology.bandwidths = {{.upload_bps = 10'000'000, .download_bps = 1},
                           {.upload_bps = 1, .download_bps = 1'000'000},
                           {.upload_bps = 1, .download_bps = 1'000'000}};
    RelayWorld world{one_block(3), resolved_network(topology, one_region(), one_block(3))};
    Arrivals arrivals;
    world.watch(arrivals);
    (void)world.run();
    std::vector<std::int64_t> times;
    for (const auto& [who, at] : arrivals.at) times.push_back((at - arrivals.at.at(0)) / 1'000);
    std::ranges::sort(times);
    // The upload takes a tenth of a second for each, and the download a second.
    EXPECT_EQ(times, (std::vector<std::int64_t>{0, 300 + 1'000, 300 + 100 + 1'000}));
}

TEST(RelayWorld, SpreadsBlocksOverTheInternetAsSimBlockDoes) {
    const RegionModel regions = internet();
    // The median over 300 blocks of one network has an error of a few percent; networks differ by 5
    // %.
    double half = 0;
    double nine_tenths = 0;
    constexpr int networks = 4;
    for (int i = 1; i <= networks; ++i) {
        Scenario scenario = internet_scenario(600, 300);
        scenario.seed = static_cast<std::uint64_t>(i);
        RelayWorld world{scenario,
                         resolved_network(topology_of(scenario, regions), regions, scenario)};
        const RelaySummary summary = world.run().value();
        half += static_cast<double>(summary.half.microseconds) / 1e3 / networks;
        nine_tenths += static_cast<double>(summary.nine_tenths.microseconds) / 1e3 / networks;
    }
    // Medians over blocks, as measured with SimBlock.
    EXPECT_NEAR(half, 850, 85);
    EXPECT_NEAR(nine_tenths, 1'976, 198);
}

TEST(RelayWorld, DependsOnTheSeedAlone) {
    const RegionModel regions = internet();
    std::set<std::string> digests;
    for (const std::uint64_t seed : {1U, 2U, 1U, 3U, 2U}) {
        Scenario scenario = internet_scenario(100, 20);
        scenario.seed = seed;
        digests.insert(RelayWorld{
            scenario, resolved_network(topology_of(scenario, regions), regions, scenario)}
                           .run()
                           ->digest);
    }
    EXPECT_EQ(digests.size(), 3U);
}

/// With a block every two seconds, most are found before all participants have the last one.
TEST(RelayWorld, DeliversTheMainChainToAllThroughManyForks) {
    const RegionModel regions = internet();
    Scenario scenario = internet_scenario(200, 300);
    scenario.network.hashes_per_block = 2'000'000;
    const Topology topology = topology_of(scenario, regions);
    RelayWorld world{scenario, resolved_network(topology, regions, scenario)};
    struct Counting final : RelayObserver {
        void reached(RelayBlockIndex block, ParticipantId who, std::uint64_t) override {
            EXPECT_TRUE(had.emplace(block, who).second) << "no participant receives a block twice";
        }
        std::set<std::pair<RelayBlockIndex, ParticipantId>> had;
    } counting;
    world.watch(counting);
    const RelaySummary summary = world.run().value();
    EXPECT_GT(summary.blocks.stale, 30U);
    EXPECT_EQ(summary.blocks.main_chain, 300U);
    EXPECT_EQ(summary.blocks.mined, summary.blocks.main_chain + summary.blocks.stale);
    EXPECT_EQ(summary.propagation.samples % (scenario.participants - 1), 0U) << "all but the miner";
    const std::vector<RelayBlockIndex> chain = world.main_chain();
    // The last block may have rivals of the same height.
    for (std::size_t i = 0; i + 2 < chain.size(); ++i) {
        for (ParticipantId who = 0; who < scenario.participants; ++who)
            ASSERT_TRUE(counting.had.contains({chain[i], who})) << "block " << chain[i];
    }
}

TEST(RelayWorld, LetsSizesAndIntervalsGrow) {
    Scenario scenario = internet_scenario(20, 400);
    const RegionModel regions = internet();
    const Topology topology = topology_of(scenario, regions);
    const Duration before =
        RelayWorld{scenario, resolved_network(topology, regions, scenario)}.run()->virtual_time;
    scenario.relay.block_interval_last = seconds(1'800);  // from 600: 1,200 on average
    const RelaySummary grown =
        RelayWorld{scenario, resolved_network(topology, regions, scenario)}.run().value();
    EXPECT_NEAR(static_cast<double>(grown.virtual_time.microseconds),
                2 * static_cast<double>(before.microseconds),
                0.15 * static_cast<double>(before.microseconds));
    scenario.relay.compact_share = 0;
    const Duration half =
        RelayWorld{scenario, resolved_network(topology, regions, scenario)}.run()->half;
    scenario.relay.block_bytes_last = 50'000'000;
    EXPECT_GT((RelayWorld{scenario, resolved_network(topology, regions, scenario)}.run()->half),
              half * 5);
}

TEST(RelayWorld, FailsIfBlocksAreFoundFasterThanTheySpread) {
    Scenario scenario = internet_scenario(20, 1'000'000);
    scenario.network.hashes_per_block = 10;  // a block each ten microseconds
    const RegionModel regions = internet();
    const auto summary =
        RelayWorld{scenario, resolved_network(topology_of(scenario, regions), regions, scenario)}
            .run();
    ASSERT_FALSE(summary);
    EXPECT_EQ(summary.error().check, "no_convergence");
    EXPECT_NE(summary.error().detail.find("8192 blocks are under way"), std::string::npos);
    EXPECT_TRUE(summary.error().advice.contains("hashes_per_block"));
}

TEST(RelayWorld, FailsIfBlocksTakeTooLong) {
    Scenario scenario = internet_scenario(20, 30);
    scenario.network.hashes_per_block = std::uint64_t{1} << 62U;
    scenario.mining.hash_rate = 1;
    const RegionModel regions = internet();
    const auto summary =
        RelayWorld{scenario, resolved_network(topology_of(scenario, regions), regions, scenario)}
            .run();
    ASSERT_FALSE(summary);
    EXPECT_NE(summary.error().detail.find("virtual_time_max"), std::string::npos);
    EXPECT_TRUE(summary.error().advice.contains("virtual_time_max"));
}

TEST(RelayWorld, LetsMinersWinByTheirShare) {
    Scenario scenario = internet_scenario(10, 4'000);
    scenario.mining.shares = {500'000, 300'000, 200'000, 0, 0, 0, 0, 0, 0, 0};
    const RegionModel regions = internet();
    RelayWorld world{scenario, resolved_network(topology_of(scenario, regions), regions, scenario)};
    (void)world.run();
    std::vector<double> won(10);
    for (const RelayBlockIndex block : world.main_chain())
        won[world.engine().blocks()[block].miner] += 1;
    // Five standard deviations of a binomial distribution: one false alarm in half a million.
    EXPECT_NEAR(won[0], 2'000, 5 * 31.6);
    EXPECT_NEAR(won[1], 1'200, 5 * 29.0);
    EXPECT_NEAR(won[2], 800, 5 * 25.3);
    EXPECT_EQ(won[3], 0);
}

}  // namespace
}  // namespace bezant::sim
