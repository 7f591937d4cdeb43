// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>

#include "core/base/file_reader.hpp"
#include "sim/scenario/scenario_source.hpp"
#include "web/choice.hpp"
#include "web/run_limits.hpp"
#include "web/simulated_run.hpp"

namespace bezant::web {

/// Loads the scenario and the network of a choice.
using Loader = std::function<Result<RunSetup>(const Choice&)>;

/// The choice of a command line as the page writes it.
[[nodiscard]] Choice choice_of(const sim::ScenarioChoice& flags);
/// The command line that chooses the same scenario and settings.
[[nodiscard]] sim::ScenarioChoice flags_of(const Choice& choice);

/// Returns a reader that looks among the visitor's files first, which must outlive it. A browser
/// does not tell the folders of files, so only the last part of a path counts.
[[nodiscard]] FileReader reader_with(const VisitorFiles& files, FileReader others);

/// Loads a choice from its own files, from those of this access, and from the built-in ones.
[[nodiscard]] Result<RunSetup> load_run(const Choice& choice, const sim::LoaderAccess& access);

/// Returns a loader for what visitors choose. It keeps to the limits, and reads no file but these
/// and those of the choice.
[[nodiscard]] Loader loader_of_requests(KeptFiles files, const RunLimits& limits);

}  // namespace bezant::web
