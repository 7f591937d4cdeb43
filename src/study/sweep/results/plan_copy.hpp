// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>

#include "core/base/result.hpp"
#include "study/sweep/sweep_identity.hpp"

namespace bezant::sweep {

/// Writes the text of the plan to plan.sweep.toml in this folder, with the command in a comment at
/// its end. A file of that name without such a comment is the user's, and stays as it is.
[[nodiscard]] Result<void> write_plan_copy(const SweepSource& source, const std::string& folder);

}  // namespace bezant::sweep
