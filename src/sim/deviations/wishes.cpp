// SPDX-License-Identifier: Apache-2.0
#include "sim/deviations/wishes.hpp"

#include <algorithm>

#include "sim/attacks/make_attack.hpp"

namespace bezant::sim {

namespace {

std::vector<GivenShare> wished_shares(const Scenario& scenario) {
    const AttackSettings& attack = scenario.attack;
    std::vector<GivenShare> shares;
    // Such an attack scales the shares of all others.
    if (attack.kind != AttackKind::none && attack_help(attack.kind).uses("attack.hash_share")) {
        if (attack.hash_share) shares.push_back({attack.attacker, *attack.hash_share});
        return shares;
    }
    for (const PartsPerMillion share : scenario.mining.shares)
        shares.push_back({static_cast<ParticipantId>(shares.size()), share});
    return shares;
}

}  // namespace

Wishes::Wishes(const Scenario& scenario)
    : workload(scenario.workload),
      shares(wished_shares(scenario)),
      are_blocks_given(workload.blocks > 1 &&
                       (scenario.attack.kind == AttackKind::none ||
                        std::ranges::count(scenario.keys_given, "workload.blocks") > 0)),
      faults(scenario.faults.size()) {}

}  // namespace bezant::sim
