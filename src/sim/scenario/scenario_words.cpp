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

ValueKind<RelayPush> relay_pushes() {
    return one_of<RelayPush>(
        {{"none", RelayPush::none}, {"miner", RelayPush::miner}, {"all", RelayPush::all}});
}

ValueKind<std::vector<DeviationKind>> deviation_kinds() {
    using List = std::vector<DeviationKind>;
    std::vector<std::pair<std::string_view, DeviationKind>> words;
    for (unsigned i = 0; i <= std::to_underlying(DeviationKind::order); ++i)
        words.emplace_back(to_text(static_cast<DeviationKind>(i)), static_cast<DeviationKind>(i));
    const ValueKind<DeviationKind> one = one_of<DeviationKind>(words);
    return {"list of deviations",
            [one](const toml::node& node) -> Result<List> {
                const toml::array* array = node.as_array();
                List list;
                for (std::size_t i = 0; i < (array != nullptr ? array->size() : 1); ++i) {
                    const auto kind = one.read(array != nullptr ? (*array)[i] : node);
                    if (!kind) return unexpected(kind.error());
                    list.push_back(*kind);
                }
                return list;
            },
            [one](const List& list) {
                std::string text;
                for (const DeviationKind kind : list)
                    text += (text.empty() ? "" : ", ") + one.write(kind);
                return '[' + text + ']';
            }};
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
