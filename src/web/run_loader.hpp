// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <functional>

#include "core/base/file_reader.hpp"
#include "core/base/result.hpp"
#include "sim/scenario/scenario_source.hpp"
#include "sim/topology/graph.hpp"
#include "web/choice.hpp"
#include "web/simulated_run.hpp"

namespace bezant::web {

/// The largest network that a request may choose.
struct RunLimits {
    std::size_t participants_max = 10'000;
    std::size_t links_max = 200'000;

    /// The usual limits, raised as far as this network needs.
    [[nodiscard]] static RunLimits admitting(const sim::Graph& graph);

    /// Refuses a network that is too large.
    [[nodiscard]] Result<void> check(std::size_t participants, std::size_t links) const;
};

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
