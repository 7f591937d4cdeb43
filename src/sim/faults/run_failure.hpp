// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/observer.hpp"
#include "sim/summary.hpp"

namespace bezant::sim {

/// Why a run failed: a checker found an error, honest participants are cut off from each other for
/// good, or they did not converge in time.
struct RunFailure {
    std::string check;  ///< name of the checker, "separation", or "no_convergence"
    Sentence detail;    ///< what was wrong, at which virtual time, and for which participant
    std::uint64_t seed = 0;
    /// After a separation: the groups that are still connected, the smallest first.
    std::vector<std::vector<ParticipantId>> parts;
    std::optional<AttackOutcome> attack;  ///< the attack's outcome until then
    std::string advice{};                 ///< which setting to change; may be empty
};

}  // namespace bezant::sim
