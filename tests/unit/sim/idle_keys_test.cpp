// SPDX-License-Identifier: Apache-2.0
// A key is said to change nothing exactly where it changes nothing: every key is tried in worlds of
// each kind, and the digests of the runs are compared.
#include "sim/scenario/idle_keys.hpp"

#include <gtest/gtest.h>

#include <array>
#include <set>

#include "sim/relay/relay_world.hpp"
#include "sim/scenario_file.hpp"
#include "sim/topology/topology_spec.hpp"
#include "sim/world.hpp"

namespace bezant::sim {
namespace {

const std::string head = R"(
participants = 6
topology.generator = "ring"
network.proof_of_work = "sampled"
)";
const std::string rounds = head + "workload.rounds = 2\n";
const std::string stream_scenario = head + R"(
workload = { kind = "stream", blocks = 3, payments_per_1000_seconds = 400 }
)";
const std::string without_payments = head + "workload = { kind = \"stream\", blocks = 3 }\n";
const std::string relay = without_payments + "model = \"relay\"\n";
const std::string majority_scenario = without_payments + "attack.kind = \"majority\"\n";

/// Keys that do not take part: they change no run, say what the run is, or need other keys too.
const std::set<std::string_view> left_out{
    "name",
    "description",
    "seed",
    "names",
    "participants",
    "model",
    "encode_messages",
    "checkers",
    "virtual_time_max",
    "topology.generator",
    "topology.regions",
    "topology.file",
    "discovery.on",
    "workload.kind",
    "attack.kind",
    "participant.outbound_slots",
    "chaos.until",
    "churn.until",
    "network.rules",
    "mining.shares",
};

/// Keys that count, but change nothing in runs as small as these.
const std::set<std::string_view> seldom{
    "participant.request_timeout",
    "participant.ping_interval",
    "participant.template_interval",
    "participant.mempool_bytes_max",
    "participant.fee_per_kilobyte_min",
    "participant.fee_floor_interval",
    "network.coinbase_maturity",
    "network.block_bytes_max",
    "network.allocation_coins",
    "workload.payments_max",
    "workload.hops_max",
    "cost.per_signature",
    "attack.confirmations",
    "attack.victim",
    "workload.duration",
};

Topology topology_of(const Scenario& scenario) {
    Random random{1};
    return *topology_from_spec(scenario.topology.generator, scenario.participants, random, nullptr);
}

/// The digest of a run, or why it failed.
std::string digest_of(const Scenario& scenario) {
    const Topology topology = topology_of(scenario);
    if (scenario.model == Model::relay) {
        static const RegionModel regions = *regions_from_toml(*built_in_file("internet_2019.toml"));
        const auto summary = RelayWorld{scenario, topology, regions}.run();
        return summary ? summary->digest : summary.error().detail;
    }
    constexpr std::uint64_t events_max = 200'000;
    World world{scenario, topology.graph};
    world.give_up_when([&world] { return world.events() > events_max; });
    const auto summary = world.run();
    return summary ? summary->digest : summary.error().detail;
}

/// Whether blocks spread faster than they are found, so that the run ends soon.
bool is_calm(const Scenario& scenario) {
    const std::uint64_t hashes = scenario.network.hashes_per_block.value_or(4'000);
    const std::uint64_t bps = scenario.link.bandwidth_bps;
    return hashes * 2 >= scenario.mining.hash_rate && (bps == 0 || bps > 1'000);
}

/// The scenario with some other values of a key, as far as it can have them.
std::vector<Scenario> changed(const Scenario& scenario, std::string_view key) {
    constexpr std::array<std::string_view, 15> values{
        "3",          "40",        "4000",       "true",        "false",
        "0.25",       "\"0.25\"",  "\"90\"",     "\"2 s\"",     "\"70 ms\"",
        "\"zipf:1\"", "\"asert\"", "\"pareto\"", "\"compact\"", "[0.25]"};
    std::vector<Scenario> all;
    for (const std::string_view value : values) {
        Scenario other = scenario;
        if (set_scenario_key(other, key, value) && check_scenario(other) && is_calm(other))
            all.push_back(other);
    }
    return all;
}

/// Whether any of these scenarios gives another run. A reason why the key changes nothing must not
/// be given where it does.
bool counts(std::string_view key, const std::vector<Scenario>& others, const std::string& before) {
    for (const Scenario& other : others) {
        if (digest_of(other) == before) continue;
        EXPECT_EQ(reason_for_idleness(key, other, topology_of(other)), "") << key;
        return true;
    }
    return false;
}

void compare(const std::string& text) {
    const auto read = scenario_from_toml(text, "x.toml");
    ASSERT_TRUE(read) << to_text(read.error());
    const std::string before = digest_of(*read);
    for (const ScenarioKey& key : scenario_keys()) {
        const std::vector<Scenario> others = changed(*read, key.path);
        if (left_out.contains(key.path) || counts(key.path, others, before)) continue;
        if (others.empty() || seldom.contains(key.path)) continue;
        EXPECT_NE(reason_for_idleness(key.path, others[0], topology_of(others[0])), "")
            << key.path << " changes nothing";
    }
}

TEST(IdleKeys, AreThoseThatChangeNoRunInRounds) { compare(rounds); }
TEST(IdleKeys, AreThoseThatChangeNoStream) { compare(stream_scenario); }
TEST(IdleKeys, AreThoseThatChangeNoStreamWithoutPayments) { compare(without_payments); }
TEST(IdleKeys, AreThoseThatChangeNoRelayOfBlocks) { compare(relay); }
TEST(IdleKeys, AreThoseThatChangeNoAttack) { compare(majority_scenario); }

TEST(IdleKeys, AreThoseThatChangeNothingBesideSharesOfTheHashRate) {
    compare(rounds + "mining.shares = [0.1, 0.1, 0.2, 0.2, 0.2, 0.2]\n");
}

TEST(IdleKeys, AreOnlyThoseThatWereGiven) {
    const auto scenario = scenario_from_toml(rounds + "relay.block_bytes = 5\n", "x.toml");
    const auto idle = idle_keys(*scenario, topology_of(*scenario));
    ASSERT_EQ(idle.size(), 1U);
    EXPECT_EQ(idle[0].key, "relay.block_bytes");
    EXPECT_EQ(idle[0].reason, "it counts only with model = \"relay\"");
}

TEST(IdleKeys, AreMoreWithRealNodes) {
    const auto scenario = scenario_from_toml(rounds + "link.jitter = 5\n", "x.toml");
    EXPECT_TRUE(idle_keys(*scenario, topology_of(*scenario)).empty());
    EXPECT_EQ(idle_keys(*scenario, topology_of(*scenario), Runner::real_nodes).size(), 1U);
}

}  // namespace
}  // namespace bezant::sim
