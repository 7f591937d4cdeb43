// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "core/base/result.hpp"
#include "web/alteration.hpp"
#include "web/simulated_run.hpp"

namespace bezant::web {

/// What the page's `Alteration` says. Blocks and payments have the page's numbers.
struct AlterationRequest {
    std::uint64_t run = 0;
    std::size_t block = 0;
    std::size_t payment = 0;
    std::size_t output = 0;
    Amount amount;
    Effort effort = Effort::payment;
};
[[nodiscard]] Result<AlterationRequest> alteration_from_json(std::string_view text);

/// Alters a block of a finished run, and returns the page's `Altered`.
[[nodiscard]] Result<std::string> alter_in(const SimulatedRun& run,
                                           const AlterationRequest& request);

}  // namespace bezant::web
