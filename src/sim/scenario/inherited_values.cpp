// SPDX-License-Identifier: Apache-2.0
#include "sim/scenario/inherited_values.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace bezant::sim {

namespace {

void suit_attack_of_signers(Scenario& scenario, const IsFlagged& is_flagged,
                            std::vector<std::string>& remarks) {
    // The smallest number of signers that goes on without one of them.
    constexpr std::uint32_t signers_default = 4;
    AttackSettings& attack = scenario.attack;
    if (!is_attack_of_signers(attack.kind) || !is_flagged("attack.kind")) return;
    if (!is_flagged("attack.attacker")) attack.attacker = 0;
    if (scenario.network.signers > 0 || is_flagged("network.signers")) return;
    scenario.network.signers = std::min(signers_default, scenario.participants);
    remarks.push_back(fmt::format("this attack needs signers; using network.signers = {}",
                                  scenario.network.signers));
}

}  // namespace

void drop_displaced_keys(Scenario& scenario, const IsFlagged& is_flagged,
                         std::vector<std::string>& remarks) {
    const auto displaces = [&](std::string_view key, std::string_view other) {
        return is_flagged(key) && !is_flagged(other);
    };
    MiningSettings& mining = scenario.mining;
    if (displaces("mining.law", "mining.shares")) mining.shares.clear();
    if (displaces("mining.miners", "mining.shares") && mining.miners && !mining.shares.empty()) {
        mining.shares.clear();
        remarks.emplace_back("mining.miners replaces the scenario's mining.shares by equal ones");
    }
    if (displaces("network.block_interval_seconds", "network.hashes_per_block") &&
        !is_flagged("difficulty") && scenario.network.block_interval_seconds)
        scenario.network.hashes_per_block.reset();
    suit_attack_of_signers(scenario, is_flagged, remarks);
}

void join_confirmations(Scenario& scenario, const IsFlagged& is_given) {
    constexpr std::uint32_t waited_max = 100;  // the limit of attack.confirmations
    AttackSettings& attack = scenario.attack;
    if (attack.kind != AttackKind::majority && attack.kind != AttackKind::partition) return;
    if (!is_given("finality.confirmations")) {
        scenario.finality.confirmations = attack.confirmations;
    } else if (!is_given("attack.confirmations")) {
        attack.confirmations = std::min(scenario.finality.confirmations, waited_max);
    }
}

void drop_inherited_links(Scenario& scenario, const IsFlagged& is_flagged) {
    constexpr std::array latencies{"link.latency", "link.latency_min", "link.latency_max"};
    const LinkSettings defaults;
    if (std::ranges::none_of(latencies, is_flagged)) {
        scenario.link.latency_min = defaults.latency_min;
        scenario.link.latency_max = defaults.latency_max;
        for (const std::string_view key : latencies) std::erase(scenario.keys_given, key);
    }
    if (is_flagged("link.bandwidth_bps")) return;
    scenario.link.bandwidth_bps = defaults.bandwidth_bps;
    std::erase(scenario.keys_given, "link.bandwidth_bps");
}

}  // namespace bezant::sim
