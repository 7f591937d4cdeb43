// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>

#include "cli/up/fleet/fleet.hpp"

namespace bezant::fleet {

/// Lets all nodes mine until they agree on a block above this height and `is_enough` returns true.
/// `is_enough` is called often, and may call nodes. No node mines when this returns. `wait` takes
/// the place of Fleet::wait_until while they mine.
[[nodiscard]] Result<void> mine_above(
    Fleet& fleet, Height height, const std::function<bool()>& is_enough,
    const std::function<Result<void>(const std::function<bool()>&)>& wait = {});

}  // namespace bezant::fleet
