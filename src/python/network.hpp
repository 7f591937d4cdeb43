// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "python/interpreter.hpp"
#include "study/report/models/model_run.hpp"

namespace bezant::python {

/// Returns the network of a run as the arguments of bezant._graph.PackedNetwork, which explains
/// them. It makes no Python object for a link or a participant, so that every run can afford it.
[[nodiscard]] py::dict packed_network(const report::ModelRun& run);

}  // namespace bezant::python
