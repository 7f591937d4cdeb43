// SPDX-License-Identifier: Apache-2.0
#include "sim/workload/workload.hpp"

#include "sim/workload/workload_rounds.hpp"
#include "sim/workload/workload_stream.hpp"

namespace bezant::sim {

std::unique_ptr<Workload> make_workload(const Scenario& scenario, const Graph& graph,
                                        Engine& engine, WorkloadHost& host) {
    const PaymentPlanner planner{graph, scenario.workload,
                                 Random{scenario.seed}.stream("payments")};
    if (scenario.workload.kind == WorkloadKind::rounds) {
        return std::make_unique<RoundsWorkload>(scenario, planner, engine, host);
    }
    return std::make_unique<StreamWorkload>(scenario, planner, engine, host);
}

}  // namespace bezant::sim
