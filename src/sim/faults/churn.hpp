// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/random.hpp"
#include "sim/scenario.hpp"

namespace bezant::sim {

/// Returns all departures and returns of the participants that come and go, as faults in order of
/// time.
///
/// A random share of the participants does. Each is online for an exponentially distributed time,
/// offline for another, and so on, and is online at any moment from the start with probability
/// online_mean / (online_mean + offline_mean). At `until` all come back. An attacker stays online,
/// and so does the last participant that is left, until its next turn to leave.
[[nodiscard]] std::vector<Fault> churn_faults(const Scenario& scenario, const Random& random);

/// Returns how many faults `churn_faults` returns on average.
[[nodiscard]] std::uint64_t churn_faults_expected(const Scenario& scenario);

/// The most faults that a scenario may expect: more would take gigabytes.
inline constexpr std::uint64_t churn_faults_max = 10'000'000;

}  // namespace bezant::sim
