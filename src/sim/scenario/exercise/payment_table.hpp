// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <vector>

#include "core/base/result.hpp"
#include "sim/scenario.hpp"
#include "sim/scenario/exercise/participant_lookup.hpp"

namespace bezant::sim {

/// Adds the payments of a CSV file to their rounds, after those that are listed there. The columns
/// are round, payer, payee, amount and perhaps fee. No round draws payments afterwards. Returns
/// remarks on how the file was read. An error names the file and its line.
[[nodiscard]] Result<std::vector<std::string>> add_payments(std::vector<Round>& rounds,
                                                            const std::string& path,
                                                            std::string_view content,
                                                            const ParticipantLookup& names);

}  // namespace bezant::sim
