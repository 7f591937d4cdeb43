// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "sim/scenario/scenario_source.hpp"
#include "web/choice.hpp"

namespace bezant::python {

/// A scenario that is ready to run, and what it was loaded from.
struct Setup {
    sim::ScenarioChoice choice;
    web::VisitorFiles files;  ///< that exist only in memory
    sim::LoadedScenario loaded;
};

}  // namespace bezant::python
