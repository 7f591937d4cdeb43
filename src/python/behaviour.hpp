// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <memory>

#include "python/control.hpp"
#include "sim/own_behaviour.hpp"

namespace bezant::python {

/// Returns functions that call those of a bezant._behaviour.Callbacks. Any thread may call them.
/// `control` is open while the workload acts.
[[nodiscard]] sim::OwnBehaviour behaviour_of(const py::object& callbacks,
                                             const std::shared_ptr<Control>& control);

/// Returns the race as Python gets it: ours, theirs, fork, settled, won, and for each RaceAction a
/// bit that says whether it is possible.
[[nodiscard]] py::tuple fields_of_race(const sim::RaceStanding& standing);

/// Returns the action with this number, which must be possible.
[[nodiscard]] sim::RaceAction action_of(unsigned number, const sim::RaceState& state);

}  // namespace bezant::python
