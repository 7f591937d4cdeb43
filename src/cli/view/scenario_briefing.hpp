// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "cli/view/run_worker.hpp"

namespace bezant::cli {

/// Loads the page's first choice. Returns the limits that admit it, and the files that it names, so
/// that no worker reads a file again.
[[nodiscard]] Result<Briefing> scenario_briefing(const web::Choice& first,
                                                 const FileReader& source);

/// Returns a loader that keeps to the limits and files of such a briefing.
[[nodiscard]] web::Loader scenario_loader(const Briefing& briefing);

}  // namespace bezant::cli
