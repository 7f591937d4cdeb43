// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/support/roles.hpp"

#include <algorithm>
#include <numeric>
#include <vector>

#include <array>
#include "core/base/wide.hpp"
#include "sim/mining/hash_rate.hpp"
#include "sim/topology/graph_distance.hpp"

namespace bezant::sim {

namespace {

/// Returns the hash rates as they are if all together have a million hashes a second.
std::vector<HashRate> rates_in_proportion(Scenario scenario) {
    scenario.mining.hash_rate = one_million;
    return hash_rates(scenario);
}

}  // namespace

ParticipantId victim_of(const AttackSettings& attack, const Graph& graph) {
    if (attack.victim) return *attack.victim;
    const std::vector<std::uint32_t> hops = hop_distances(graph, attack.attacker);
    return static_cast<ParticipantId>(std::ranges::max_element(hops) - hops.begin());
}

void give_share(Scenario& scenario, ParticipantId who, PartsPerMillion share) {
    give_shares(scenario, std::array{GivenShare{who, share}});
}

void give_shares(Scenario& scenario, std::span<const GivenShare> given) {
    std::vector<HashRate> rates = rates_in_proportion(scenario);
    PartsPerMillion rest = one_million;
    for (const auto& [who, share] : given) {
        rates[who] = {};
        rest -= share;
    }
    // The sums so far are rounded, not the shares, so that those of many small miners add up.
    const Wide others = std::max<std::uint64_t>(1, sum_of(rates).per_million_seconds);
    std::vector<PartsPerMillion> shares;
    Wide so_far = 0;
    for (const HashRate rate : rates) {
        const Wide before = so_far * rest / others;
        so_far += rate.per_million_seconds;
        shares.push_back(static_cast<PartsPerMillion>(so_far * rest / others - before));
    }
    for (const auto& [who, share] : given) shares[who] = share;
    scenario.mining.shares = std::move(shares);
    scenario.mining.miners.reset();
}

PartsPerMillion share_of(const Scenario& scenario, ParticipantId who) {
    return static_cast<PartsPerMillion>(rates_in_proportion(scenario)[who].per_million_seconds /
                                        one_million);
}

double percent(PartsPerMillion share) { return static_cast<double>(share) / (one_million / 100.0); }

void make_stream(WorkloadSettings& workload, std::uint32_t blocks) {
    if (workload.kind == WorkloadKind::stream) return;
    workload.kind = WorkloadKind::stream;
    workload.blocks = blocks;
    workload.payments_max = workload.rounds * workload.payments_per_round;
    workload.payments_per_1000_seconds = workload.payments_max > 0 ? 1'000 : 0;
}

// Only a link that has failed can be repaired, so this one fails first.
void reconnect(AttackControl& control, ParticipantId dialler, ParticipantId neighbour,
               Duration after) {
    Fault fault{.kind = FaultKind::disconnect,
                .at = after,
                .participants = {dialler},
                .neighbour = neighbour,
                .skew = {}};
    control.inflict(fault);
    fault.kind = FaultKind::reconnect;
    fault.at = after + milliseconds(1);
    control.inflict(fault);
}

}  // namespace bezant::sim
