// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>

#include "core/base/time.hpp"
#include "core/chain/fact_index.hpp"
#include "sim/attacks/theory/race_state.hpp"

namespace bezant::sim {

class World;

/// Decides for a secret miner at this moment since the start. The action must be possible.
using OwnStrategy = std::function<RaceAction(const RaceStanding&, Duration at)>;

/// Functions of a program that take the place of built-in behaviour. Each may be empty. If one
/// throws an exception, the run can only be destroyed.
struct OwnBehaviour {
    /// By participant, the strategies of attackers, in place of those of their kinds.
    std::map<std::uint32_t, OwnStrategy> strategies{};
    /// Whether an honest participant leaves its tip for a rival branch with at least as much work.
    std::function<bool(const World&, std::uint32_t who, BlockIndex candidate, BlockIndex tip)>
        fork_choice{};
    /// Acts on the world when a stream begins, and again after the time that it returns, for as
    /// long as the stream lasts.
    std::function<std::optional<Duration>(World&)> workload{};
    /// Is called many times a second, however large the run. After an exception from here a World
    /// can go on, unless it is finishing.
    std::function<void()> pulse{};
};

}  // namespace bezant::sim
