// SPDX-License-Identifier: Apache-2.0
#include "sim/engine/pruning.hpp"

#include <algorithm>

#include "core/participant/limits.hpp"

namespace bezant::sim {

namespace {

bool history_may_be_asked_for(const Scenario& scenario) {
    const bool chaos_crashes = scenario.chaos.until > Duration{} && scenario.chaos.crashes;
    return scenario.workload.kind == WorkloadKind::rounds || chaos_crashes ||
           scenario.network.signers > 0 || scenario.churn.until > Duration{} ||
           scenario.participant.fork_choice != nullptr || scenario.own.fork_choice ||
           scenario.own.workload || std::ranges::any_of(scenario.faults, &Fault::restarts);
}

}  // namespace

Pruning::Pruning(const Scenario& scenario, bool is_attacked, const Engine& engine)
    : engine_(engine),
      is_allowed_(!is_attacked && !history_may_be_asked_for(scenario)),
      blocks_kept_(scenario.participant.block_relay == BlockRelay::compact
                       ? std::uint32_t{replaced_blocks_max}
                       : 0),
      count_min_(scenario.participant.transactions_in_memory_min),
      prune_at_(count_min_) {}

std::optional<BlockIndex> Pruning::common_block() {
    const Archive& archive = engine_.archive();
    const auto settled =
        archive.all_judged() ? engine_.agreement().common_ancestor() : std::nullopt;
    if (settled && archive.blocks()[*settled].height.value >= blocks_kept_) {
        const Height height{archive.blocks()[*settled].height.value - blocks_kept_};
        return archive.blocks().ancestor(*settled, height);
    }
    done();
    return std::nullopt;
}

void Pruning::done() {
    prune_at_ = std::max(count_min_, 2 * engine_.archive().transactions().known_count());
}

}  // namespace bezant::sim
