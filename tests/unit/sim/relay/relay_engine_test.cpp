// SPDX-License-Identifier: Apache-2.0
#include "sim/relay/relay_engine.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <map>
#include <utility>
#include <vector>

#include "core/participant/messages/message_codec.hpp"
#include "sim/relay/relay_world.hpp"
#include "sim/scenario/resolved_network.hpp"
#include "sim/topology/graph_distance.hpp"
#include "tests/seeds.hpp"
#include "tests/unit/sim/scenarios.hpp"

namespace bezant::sim {
namespace {

using test::random_graph;
using test::sampled;
using test::text_of;

/// The time at which each participant first had each block.
using Times = std::map<std::pair<std::uint32_t, ParticipantId>, std::int64_t>;

struct Found {
    BlockIndex block;
    ParticipantId miner = 0;
    std::int64_t at_us = 0;
};

/// Records the times of whole participants.
struct WholeTimes final : Observer {
    void noticed(const ObservedWorld& world, ParticipantId who, const Notice& notice) override {
        const std::int64_t now = world.elapsed().microseconds;
        const auto had = [&](BlockIndex block) { times.try_emplace({block.value, who}, now); };
        if (const auto* moved = std::get_if<TipMoved>(&notice)) {
            for (const BlockIndex block : moved->change.connected) had(block);
        } else if (const auto* stale = std::get_if<BlockLeftStale>(&notice)) {
            had(stale->block);
        } else if (const auto* mined = std::get_if<BlockMined>(&notice)) {
            found.push_back({mined->block, who, now});
            had(mined->block);
        }
    }
    Times times;
    std::vector<Found> found;
};

struct RelayTimes final : RelayObserver {
    void reached(RelayBlockIndex block, ParticipantId who, std::uint64_t at_us) override {
        times.try_emplace({block, who}, static_cast<std::int64_t>(at_us));
    }
    Times times;
};

/// A scenario of whole participants without payments, whose work takes no time.
Scenario of_blocks_alone(std::uint64_t seed, std::uint32_t participants) {
    Scenario scenario = sampled(seed, participants);
    scenario.network.hashes_per_block = 4'000;
    scenario.mining.hash_rate = 1'000;  // a block every four seconds
    scenario.workload.kind = WorkloadKind::stream;
    scenario.workload.blocks = 60;
    scenario.cost = {
        .per_signature = {}, .per_kilobyte = {}, .disk_sync_min = {}, .disk_sync_max = {}};
    return scenario;
}

/// Puts each participant in its own region, so that each link has its own latency.
RegionModel own_regions(std::uint32_t participants, Random& random) {
    RegionModel model;
    model.regions.resize(participants);
    model.mean_latency.resize(std::size_t{participants} * participants);
    for (std::uint32_t one = 0; one < participants; ++one) {
        for (std::uint32_t other = 0; other < one; ++other) {
            const Duration latency{random.between(1'000, 300'000)};
            model.mean_latency[one * participants + other] = latency;
            model.mean_latency[other * participants + one] = latency;
        }
    }
    return model;
}

Topology with_latencies(const Graph& graph, const RegionModel& model) {
    std::vector<LinkTraits> traits;
    for (const Edge& edge : graph.edges())
        traits.push_back({.latency = model.latency(edge.low, edge.high), .bandwidth = {}});
    Topology topology{
        Graph{graph.node_count(), {graph.edges().begin(), graph.edges().end()}, traits}, {}, {}};
    for (std::uint32_t who = 0; who < graph.node_count(); ++who) topology.regions.push_back(who);
    return topology;
}

/// Describes the first few differences.
std::string differences(const Times& relayed, const Times& whole) {
    std::string text;
    int left = 8;
    const auto time_in = [](const Times& times, const auto& key) {
        const auto found = times.find(key);
        return found == times.end() ? -1 : found->second;
    };
    Times all = relayed;
    all.insert(whole.begin(), whole.end());
    for (const auto& [key, at] : all) {
        if (time_in(relayed, key) == time_in(whole, key) || left-- <= 0) continue;
        text += fmt::format("block {} at {}: relayed {}, whole {}\n", key.first, key.second,
                            time_in(relayed, key), time_in(whole, key));
    }
    return text;
}

/// Lets whole participants find blocks, and then the relay model the same blocks at the same
/// moments. Expects that all get them at the same times. Returns how many blocks were stale.
std::uint64_t expect_same_times(const Scenario& scenario, const Topology& topology,
                                const RegionModel& model) {
    World world{scenario, topology.graph};
    WholeTimes whole;
    world.add_observer(whole);
    const auto summary = world.run();
    EXPECT_TRUE(summary) << text_of(summary.error());
    // Whole participants need some time to connect first.
    constexpr std::int64_t greeted_us = 1'000'000;
    if (!summary || whole.found.front().at_us < greeted_us) return 0;

    const RelayNetwork network{resolved_network(topology, model, scenario), scenario};
    RelayEngine engine{network, scenario.relay, Random{scenario.seed}};
    RelayTimes relayed;
    engine.watch(relayed);
    std::map<std::uint32_t, RelayBlockIndex> same{{genesis_index.value, 0}};
    for (const Found& found : whole.found) {
        engine.advance_to(static_cast<std::uint64_t>(found.at_us));
        const BlockIndex parent = world.archive().blocks()[found.block].parent;
        EXPECT_EQ(engine.tip_of(found.miner), same.at(parent.value)) << "seed " << scenario.seed;
        same[found.block.value] = engine.find_block(found.miner, 1'000);
    }
    engine.finish();
    Times expected;
    for (const auto& [key, at] : whole.times) expected[{same.at(key.first), key.second}] = at;
    EXPECT_EQ(differences(relayed.times, expected), "") << "seed " << scenario.seed;
    return summary->blocks.stale;
}

TEST(RelayEngine, DeliversBlocksAtTheSameTimesAsWholeParticipants) {
    std::uint64_t stale = 0;
    for (std::uint64_t seed = 1; seed <= bezant::test::seeds_to_try(20); ++seed) {
        Random random{seed};
        const auto participants = static_cast<std::uint32_t>(random.between(5, 30));
        const RegionModel model = own_regions(participants, random);
        const Topology topology = with_latencies(random_graph(random, participants), model);
        stale += expect_same_times(of_blocks_alone(seed, participants), topology, model);
        if (HasFailure()) return;
    }
    EXPECT_GT(stale, 5U) << "without forks the test shows little";
}

/// Gives half of the links a latency of their own, as a network's file does.
Topology with_some_latencies(const Graph& graph, Random& random) {
    std::vector<LinkTraits> traits(graph.edges().size());
    for (LinkTraits& link : traits)
        if (random.chance(1, 2)) link.latency = Duration{random.between(1'000, 300'000)};
    return {
        Graph{graph.node_count(), {graph.edges().begin(), graph.edges().end()}, traits}, {}, {}};
}

// Latencies that the file leaves out are drawn from link.latency_min to link.latency_max, and are
// the same in both models.
TEST(RelayEngine, DeliversBlocksAtTheSameTimesWhereLinksHaveTheirOwnLatencies) {
    std::uint64_t stale = 0;
    for (std::uint64_t seed = 1; seed <= bezant::test::seeds_to_try(20); ++seed) {
        Random random{seed};
        const auto participants = static_cast<std::uint32_t>(random.between(5, 30));
        const Topology topology = with_some_latencies(random_graph(random, participants), random);
        Scenario scenario = of_blocks_alone(seed, participants);
        scenario.link.latency_min = milliseconds(10);
        scenario.link.latency_max = milliseconds(400);
        stale += expect_same_times(scenario, topology, own_regions(2, random));
        if (HasFailure()) return;
    }
    EXPECT_GT(stale, 5U) << "without forks the test shows little";
}

/// A tree whose links differ so much in latency that small messages do not change the order.
Topology spaced_tree(std::uint32_t participants, std::uint64_t bandwidth_bps, RegionModel& model,
                     Random& random) {
    std::vector<std::int64_t> steps(participants);
    for (std::uint32_t who = 0; who < participants; ++who) steps[who] = who + 1;
    random.shuffle(steps);
    model.regions.assign(participants, {.name = {},
                                        .share_ppm = 0,
                                        .upload_bps = bandwidth_bps,
                                        .download_bps = bandwidth_bps * 2});
    model.mean_latency.assign(std::size_t{participants} * participants, milliseconds(1));
    std::vector<Edge> edges;
    for (std::uint32_t who = 1; who < participants; ++who) {
        const auto to = static_cast<std::uint32_t>(random.below(std::min(who, 3U)));
        edges.push_back({to, who});
        const Duration latency = milliseconds(60) * steps[who];
        model.mean_latency[to * participants + who] = latency;
        model.mean_latency[who * participants + to] = latency;
    }
    return with_latencies(Graph{participants, edges}, model);
}

/// Only participant 0 mines, a block every few hours. The first block has so many payments, which
/// all participants know already, that its own size determines how long it takes.
Scenario of_a_large_block(std::uint64_t seed, std::uint32_t participants) {
    Scenario scenario = of_blocks_alone(seed, participants);
    scenario.workload.blocks = 1;
    scenario.workload.payments_per_1000_seconds = 2'000;
    scenario.workload.payments_max = 150;
    scenario.workload.hops_max = 0;
    scenario.workload.amount_max = bezants(1);
    scenario.network.allocation = bezants(1'000);
    scenario.network.allocation_coins = 100;
    scenario.network.hashes_per_block = 100'000'000;
    scenario.mining.miners = 1;
    scenario.virtual_time_max = seconds(100'000'000);
    scenario.participant.ping_interval = {};
    scenario.link.bandwidth_bps = 1'000'000;
    scenario.link.shared_upload = true;
    return scenario;
}

/// Returns the greatest difference between the times of the relay model and of whole participants,
/// for each link on the way from the miner.
std::int64_t apart_us_a_hop(const Scenario& scenario, const Topology& topology,
                            const RegionModel& model) {
    World world{scenario, topology.graph};
    WholeTimes whole;
    world.add_observer(whole);
    const auto summary = world.run();
    EXPECT_TRUE(summary) << text_of(summary.error());
    const RelayNetwork network{resolved_network(topology, model, scenario), scenario};
    RelayEngine engine{network, scenario.relay, Random{scenario.seed}};
    RelayTimes relayed;
    engine.watch(relayed);
    const auto hops = hop_distances(topology.graph, 0);
    std::map<std::uint32_t, RelayBlockIndex> same;
    for (const Found& found : whole.found) {
        engine.advance_to(static_cast<std::uint64_t>(found.at_us));
        const std::size_t bytes = encoded_size(BlockMessage{.block = found.block}, world.archive());
        EXPECT_GT(bytes, 20'000U) << "else headers would take as long, seed " << scenario.seed;
        same[found.block.value] = engine.find_block(found.miner, static_cast<std::uint32_t>(bytes));
    }
    engine.finish();
    std::int64_t most = 0;
    for (const auto& [key, at] : whole.times) {
        const auto [block, who] = key;
        if (!same.contains(block) || who == 0) continue;
        most = std::max(most, std::abs(at - relayed.times.at({same.at(block), who})) / hops[who]);
    }
    return most;
}

// The announcements and requests of whole participants use the upload, too. They take some
// milliseconds for each hop, while a block takes a tenth of a second or more.
TEST(RelayEngine, UploadsBlocksOneAfterTheOtherLikeWholeParticipants) {
    std::int64_t apart_without = 0;
    for (std::uint64_t seed = 1; seed <= bezant::test::seeds_to_try(6); ++seed) {
        Random random{seed};
        const auto participants = static_cast<std::uint32_t>(random.between(5, 9));
        RegionModel model;
        Scenario scenario = of_a_large_block(seed, participants);
        const Topology topology =
            spaced_tree(participants, scenario.link.bandwidth_bps, model, random);
        EXPECT_LT(apart_us_a_hop(scenario, topology, model), 15'000) << "seed " << seed;
        scenario.link.shared_upload = false;
        apart_without = std::max(apart_without, apart_us_a_hop(scenario, topology, model));
    }
    EXPECT_GT(apart_without, 50'000);
}

/// Records when the first message of participant 0 after a given time arrives.
struct FirstHeard final : Observer {
    void delivered(const ObservedWorld& world, ParticipantId from, ParticipantId /*to*/,
                   const Message& /*message*/) override {
        if (from == 0 && world.elapsed() > after && !at) at = world.elapsed();
    }
    Duration after{INT64_MAX};
    std::optional<Duration> at;
};

// What a participant still had to upload when it left takes no time after its return.
TEST(World, ForgetsTheUploadsOfAParticipantThatLeaves) {
    Random random{1};
    RegionModel model;
    Scenario scenario = of_a_large_block(1, 5);
    scenario.link.bandwidth_bps = 100'000;  // the block takes two seconds for each neighbour
    const Topology topology = spaced_tree(5, scenario.link.bandwidth_bps, model, random);
    World undisturbed{scenario, topology.graph};
    WholeTimes times;
    undisturbed.add_observer(times);
    ASSERT_TRUE(undisturbed.run());
    const Duration leaves = Duration{times.found.front().at_us} + seconds(1);
    const Duration back = leaves + milliseconds(10);
    scenario.faults = {
        {.kind = FaultKind::leave, .at = leaves, .participants = {0}, .neighbour = {}},
        {.kind = FaultKind::restart, .at = back, .participants = {0}, .neighbour = {}}};
    World world{scenario, topology.graph};
    FirstHeard heard;
    heard.after = back;
    world.add_observer(heard);
    ASSERT_TRUE(world.run());
    EXPECT_LT(heard.at.value(), back + milliseconds(500));
}

}  // namespace
}  // namespace bezant::sim
