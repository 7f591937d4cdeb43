// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "sim/scenario.hpp"
#include "sim/topology/topology.hpp"

namespace bezant::sim {

/// A key that changes nothing in a scenario.
struct IdleKey {
    std::string_view key;
    std::string_view reason;  ///< "it counts only with model = \"relay\""

    friend bool operator==(const IdleKey&, const IdleKey&) = default;
};

/// Who runs a scenario.
enum class Runner : std::uint8_t {
    simulation,
    real_nodes,
    program,  ///< a simulation in which a program may pay and cause faults
};

/// Returns the keys of a scenario that were given a value and change nothing in its run on this
/// network, in the order in which they were given. Keys that never change a run, such as `name`,
/// are not among them.
[[nodiscard]] std::vector<IdleKey> idle_keys(const Scenario& scenario, const Topology& topology,
                                             Runner runner = Runner::simulation);

/// Returns why this key changes nothing in the scenario on this network. The text is empty if the
/// key may count.
[[nodiscard]] std::string_view reason_for_idleness(std::string_view key, const Scenario& scenario,
                                                   const Topology& topology,
                                                   Runner runner = Runner::simulation);

}  // namespace bezant::sim
