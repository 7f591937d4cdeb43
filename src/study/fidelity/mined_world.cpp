// SPDX-License-Identifier: Apache-2.0
#include "study/fidelity/mined_world.hpp"

#include <algorithm>
#include <map>

#include "core/base/check.hpp"
#include "sim/topology/generators/generators.hpp"
#include "sim/world.hpp"

namespace bezant::fidelity {

namespace {

/// Records the miner and the time of each block.
struct BlockRecorder final : sim::Observer {
    void noticed(const sim::ObservedWorld& world, sim::ParticipantId who,
                 const Notice& notice) override {
        const auto* mined = std::get_if<BlockMined>(&notice);
        if (mined == nullptr) return;
        const double now = static_cast<double>(world.elapsed().microseconds) / 1e6;
        by_block[mined->block.value] = {.found_s = now, .miner = who};
    }
    std::map<std::uint32_t, MinedBlock> by_block;
};

}  // namespace

sim::Scenario mining_scenario(std::uint32_t participants, std::uint32_t blocks,
                              std::uint64_t seed) {
    sim::Scenario scenario;
    scenario.seed = seed;
    scenario.participants = participants;
    scenario.checkers = false;
    scenario.network.proof_of_work = ProofOfWork::sampled;
    scenario.link.latency_min = scenario.link.latency_max = milliseconds(1);
    scenario.participant.ping_interval = {};
    scenario.workload.kind = sim::WorkloadKind::stream;
    scenario.workload.blocks = blocks;
    return scenario;
}

std::vector<MinedBlock> main_chain_of(sim::Scenario scenario, const Plan& plan) {
    if (plan.modify) plan.modify(scenario);
    BlockRecorder recorder;
    sim::World world{scenario, *sim::complete(scenario.participants)};
    world.add_observer(recorder);
    const auto summary = world.run();
    CHECK(summary, "miners that learn of blocks at once agree on a chain");
    std::vector<MinedBlock> chain;
    const BlockTree& blocks = world.archive().blocks();
    for (BlockIndex block = world.common_tip(); block != genesis_index;
         block = blocks[block].parent) {
        chain.push_back(recorder.by_block.at(block.value));
        chain.back().target = target_from_compact(blocks[block].header.target).value().to_double();
    }
    std::ranges::reverse(chain);
    return chain;
}

}  // namespace bezant::fidelity
