// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string_view>

#include "web/api/reply.hpp"
#include "web/simulated_run.hpp"

namespace bezant::web {

/// Answers a request for a part, a calculation, a file of the run or an alteration.
[[nodiscard]] Reply reply_about(const SimulatedRun& run, std::string_view target,
                                std::string_view body);

}  // namespace bezant::web
