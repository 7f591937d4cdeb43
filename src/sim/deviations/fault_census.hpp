// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>

#include "sim/deviations/deviation.hpp"
#include "sim/faults/fault_event.hpp"

namespace bezant::sim {

class Engine;

/// Who causes a fault.
enum class FaultSource : std::uint8_t {
    user,  ///< a [[fault]] table, or a program
    churn,
    chaos,
    attack,
};

/// Notes what the faults of a run have done.
class FaultCensus {
public:
    /// Notes a fault that has just struck. A partition or a departure takes O(participants +
    /// links).
    void struck(const FaultEvent& event, FaultSource source, const Engine& engine);
    /// Tells that the workload has ended, so that later faults miss it.
    void close() { is_closed_ = true; }

    /// Describes the first fault that stopped a participant or cut a link during the workload, and
    /// that the attack did not cause. It is empty if there was none.
    [[nodiscard]] const Sentence& first_disturbance() const { return first_disturbance_; }
    /// Returns the first partition that did not give the parts that were asked for; or else that
    /// churn has often split the network, which nobody asked for.
    [[nodiscard]] std::optional<Deviation> wrong_parts() const;

private:
    Sentence first_disturbance_;
    std::optional<Deviation> wrong_partition_;
    // Of the first departures by churn
    std::uint32_t departures_ = 0;
    std::uint32_t splits_ = 0;  ///< those after which the network had more parts than sides
    std::size_t parts_max_ = 0;
    bool is_closed_ = false;
};

}  // namespace bezant::sim
