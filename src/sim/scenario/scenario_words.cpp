// SPDX-License-Identifier: Apache-2.0
#include "sim/scenario/scenario_words.hpp"

#include <string_view>
#include <utility>
#include <vector>

#include "sim/attacks/make_attack.hpp"

namespace bezant::sim {

ValueKind<TargetSchedule> schedules() {
    return one_of<TargetSchedule>({{"fixed", TargetSchedule::fixed},
                                   {"asert", TargetSchedule::asert},
                                   {"retarget", TargetSchedule::retarget},
                                   {"realtime", TargetSchedule::realtime},
                                   {"bounded", TargetSchedule::bounded}});
}

ValueKind<ProofOfWork> proofs() {
    return one_of<ProofOfWork>(
        {{"real", ProofOfWork::searched}, {"sampled", ProofOfWork::sampled}});
}

ValueKind<BlockRelay> block_relays() {
    return one_of<BlockRelay>({{"headers", BlockRelay::headers}, {"compact", BlockRelay::compact}});
}

ValueKind<Model> models() {
    return one_of<Model>({{"ledger", Model::ledger}, {"relay", Model::relay}});
}

ValueKind<LatencyKind> latency_kinds() {
    return one_of<LatencyKind>({{"fixed", LatencyKind::fixed}, {"pareto", LatencyKind::pareto}});
}

ValueKind<std::string> networks() {
    return one_of<std::string>(
        {{"classroom", "classroom"}, {"local", "local"}, {"test", "test"}, {"main", "main"}});
}

ValueKind<AttackKind> attacks() {
    std::vector<std::pair<std::string_view, AttackKind>> names{{"none", AttackKind::none}};
    for (const AttackHelp& help : attack_help()) names.emplace_back(help.name, help.kind);
    return one_of<AttackKind>(names);
}

}  // namespace bezant::sim
