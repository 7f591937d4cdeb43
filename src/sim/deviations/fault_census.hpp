// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>

#include "sim/deviations/deviation.hpp"
#include "sim/faults/fault_event.hpp"

namespace bezant::sim {

class Engine;
class Graph;

/// Who causes a fault.
enum class FaultSource : std::uint8_t {
    user,  ///< a [[fault]] table, churn, or a program
    chaos,
    attack,
};

/// Notes what the faults of a run have done.
class FaultCensus {
public:
    /// Notes a fault that has just struck. A partition takes O(participants + links).
    void struck(const FaultEvent& event, FaultSource source, const Engine& engine,
                const Graph& graph);
    /// Tells that the workload has ended, so that later faults miss it.
    void close() { is_closed_ = true; }

    /// Describes the first fault that stopped a participant or cut a link during the workload, and
    /// that the attack did not cause. It is empty if there was none.
    [[nodiscard]] const Sentence& first_disturbance() const { return first_disturbance_; }
    /// The first partition that did not give the parts that were asked for.
    [[nodiscard]] const std::optional<Deviation>& wrong_partition() const {
        return wrong_partition_;
    }

private:
    Sentence first_disturbance_;
    std::optional<Deviation> wrong_partition_;
    bool is_closed_ = false;
};

}  // namespace bezant::sim
