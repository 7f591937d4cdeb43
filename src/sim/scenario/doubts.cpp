// SPDX-License-Identifier: Apache-2.0
#include "sim/scenario/doubts.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "sim/links/network_parameters.hpp"
#include "sim/mining/hash_rate.hpp"
#include "sim/results/wording.hpp"
#include "sim/scenario_file.hpp"
#include "sim/workload/allocation.hpp"

namespace bezant::sim {

namespace {

/// Doubts a hash rate that a list or a file gives to an attacker, since the attack replaces it.
void doubt_attackers_share(LoadedScenario& loaded) {
    const Scenario& scenario = loaded.scenario;
    const auto counts = [&](std::string_view key) {
        return reason_for_idleness(key, scenario, loaded.topology).empty();
    };
    if (scenario.mining.shares.empty() && scenario.mining.weights.empty()) return;
    if (!counts("attack.hash_share") || !counts("mining.shares")) return;
    loaded.doubts.push_back(
        fmt::format("the attacker's hash rate comes from attack.hash_share{}, not from {}; the "
                    "others divide the rest",
                    scenario.attack.hash_share ? "" : " or its default",
                    scenario.mining.weights.empty() ? "mining.shares" : "the network's file"));
}

void doubt_long_search(LoadedScenario& loaded) {
    const Scenario& scenario = loaded.scenario;
    if (scenario.model == Model::relay || scenario.network.signers > 0 ||
        scenario.network.proof_of_work == ProofOfWork::sampled)
        return;
    constexpr double hashes_max = 0x1p40;  // three hours at 10^8 hashes a second
    if (first_hashes_per_block(parameters_of(scenario, {})) >= hashes_max)
        loaded.doubts.emplace_back(
            "a real search for one block takes hours or more; set network.proof_of_work=sampled");
}

/// Doubts [[round]] tables that will not run.
void doubt_unused_rounds(LoadedScenario& loaded) {
    const Scenario& scenario = loaded.scenario;
    if (scenario.rounds.empty()) return;
    if (runs_as_stream(scenario)) {
        loaded.doubts.emplace_back(
            "the listed rounds do not run: they count only with workload.kind = \"rounds\"");
    } else if (!runs_in_rounds(scenario)) {
        loaded.doubts.emplace_back(
            "the listed rounds do not run: this attack turns the rounds into a stream");
    } else if (scenario.rounds.size() > scenario.workload.rounds) {
        loaded.doubts.push_back(
            fmt::format("only {} of the {} listed rounds run: workload.rounds ends the run",
                        scenario.workload.rounds, scenario.rounds.size()));
    }
}

/// Doubts a hash rate at which a round's blocks are found faster than they cross a few links.
void doubt_fast_rounds(LoadedScenario& loaded) {
    const Scenario& scenario = loaded.scenario;
    if (!scenario.network.difficulty || scenario.mining.is_rate_automatic ||
        scenario.network.signers > 0 || !runs_in_rounds(scenario))
        return;
    const Duration interval = expected_block_interval(scenario);
    if (interval > scenario.link.latency_max * 6) return;
    loaded.doubts.push_back(
        fmt::format("a block is found every {}, faster than it spreads, so a round has many; for "
                    "about one, set "
                    "mining.hash_rate = \"auto\"",
                    span_text(interval)));
}

void doubt_idle_changes(LoadedScenario& loaded) {
    const Scenario& scenario = loaded.scenario;
    if (scenario.hash_rate_changes.empty() || scenario.attack.kind != AttackKind::none) return;
    const std::vector<HashRate> rates = hash_rates(scenario);
    for (const HashRateChange& change : scenario.hash_rate_changes) {
        for (const std::uint32_t who : change.participants) {
            if (rates[who].per_million_seconds > 0) continue;
            return loaded.doubts.push_back(
                fmt::format("hash_rate changes nothing for participant {}: it starts with no hash "
                            "rate; give it a share",
                            who));
        }
    }
}

void doubt_unequal_links(LoadedScenario& loaded) {
    constexpr std::uint64_t ratio_max = 20;  // SimBlock's regions stay below it
    const Topology& network = loaded.topology;
    if (loaded.scenario.topology.file.empty() || !network.bandwidths.empty()) return;
    std::uint64_t slowest = UINT64_MAX;
    std::uint64_t fastest = 0;
    for (std::size_t i = 0; i < network.graph.edges().size(); ++i) {
        const auto link = network.graph.traits(i).bandwidth;
        if (!link) continue;
        slowest = std::min({slowest, link->from_low_bps, link->from_high_bps});
        fastest = std::max({fastest, link->from_low_bps, link->from_high_bps});
    }
    if (fastest / slowest < ratio_max) return;
    loaded.doubts.push_back(fmt::format(
        "the links' bandwidths differ by a factor of {}, and a slow link holds up its sender's "
        "other uploads; if the receivers are the slow ones, give the nodes upload_bps in GraphML",
        fastest / slowest));
}

bool has_latencies(const Topology& topology) {
    const Graph& graph = topology.graph;
    return !topology.regions.empty() ||
           (!graph.edges().empty() && graph.traits(0).latency.has_value());
}

/// Doubts latencies of a network that most of the connections which participants make will not
/// have.
void doubt_discovered_links(LoadedScenario& loaded) {
    const Scenario& scenario = loaded.scenario;
    const Graph& graph = loaded.topology.graph;
    const std::uint64_t pairs = std::uint64_t{graph.node_count()} * (graph.node_count() - 1) / 2;
    if (!scenario.discovery.on || !has_latencies(loaded.topology) ||
        graph.edges().size() == pairs || is_key_set(scenario, "link.latency") ||
        is_key_set(scenario, "link.latency_max"))
        return;
    loaded.doubts.push_back(fmt::format(
        "with discovery.on, {} of {} pairs can connect although the network gives them no latency; "
        "they take {} to {}; set link.latency_min and link.latency_max, or link all pairs",
        pairs - graph.edges().size(), pairs, span_text(scenario.link.latency_min),
        span_text(scenario.link.latency_max)));
}

void doubt_replaced_latencies(LoadedScenario& loaded) {
    if (loaded.scenario.attack.kind != AttackKind::vector76 || !has_latencies(loaded.topology))
        return;
    loaded.doubts.emplace_back(
        "the attack vector76 gives each link a latency of its own; those of the network play no "
        "part");
}

void doubt_announcements_of_signers(LoadedScenario& loaded) {
    const Scenario& scenario = loaded.scenario;
    if (scenario.network.signers == 0 || scenario.participant.announce_interval <= Duration{} ||
        std::ranges::count(scenario.keys_given, "participant.announce_interval") == 0)
        return;
    loaded.doubts.emplace_back(
        "with signers a lone payment is announced at once; participant.announce_interval only "
        "limits "
        "the pause within a burst, of some milliseconds");
}

void doubt_small_messages(LoadedScenario& loaded) {
    const RelaySettings& relay = loaded.scenario.relay;
    if (relay.push != RelayPush::all) return;
    for (const auto& [key, is_given] :
         {std::pair{"relay.message_time", relay.message_time > Duration{}},
          {"relay.message_bytes", relay.message_bytes > 0}}) {
        if (is_given && std::ranges::count(loaded.scenario.keys_given, key) > 0) {
            loaded.doubts.push_back(fmt::format(
                "{} counts only for requests of missing blocks and payments, because with "
                "relay.push = \"all\" nobody announces a block",
                key));
        }
    }
}

}  // namespace

void doubt_values(LoadedScenario& loaded, bool is_size_inherited) {
    doubt_attackers_share(loaded);
    doubt_long_search(loaded);
    doubt_unused_rounds(loaded);
    doubt_fast_rounds(loaded);
    doubt_idle_changes(loaded);
    doubt_discovered_links(loaded);
    doubt_announcements_of_signers(loaded);
    doubt_replaced_latencies(loaded);
    const Scenario& scenario = loaded.scenario;
    if (scenario.model != Model::relay) return;
    doubt_unequal_links(loaded);
    doubt_small_messages(loaded);
    if (!is_size_inherited || !is_key_set(scenario, "relay.block_bytes") ||
        is_key_set(scenario, "link.bandwidth_bps"))
        return;
    if (const auto reason = reason_for_idleness("relay.block_bytes", scenario, loaded.topology);
        !reason.empty()) {
        loaded.doubts.push_back(
            fmt::format("the scenario's size of blocks plays no part: {}; set link.bandwidth_bps, "
                        "to 0 if you want that",
                        reason));
    }
}

}  // namespace bezant::sim
