// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <span>

#include "core/ledger/parameters.hpp"
#include "sim/scenario.hpp"

namespace bezant::sim {

/// Returns the target at which a block takes this many hashes on average, which must not be 0. It
/// is rounded to the compact form, never to an easier target.
[[nodiscard]] CompactTarget target_of_hashes(std::uint64_t hashes_per_block);

/// Returns the mean number of hashes that the first block takes.
[[nodiscard]] double first_hashes_per_block(const Parameters& parameters);

/// Returns the easiest target of a network with this schedule and first target.
[[nodiscard]] CompactTarget target_limit_of(TargetSchedule schedule, CompactTarget first);

/// Returns the parameters of a scenario's network: those of the built-in network that the settings
/// name, which must exist, changed as the settings say. The genesis block gives each of `owners`
/// its allocation or balance, and contains `others`.
[[nodiscard]] Parameters network_parameters(const NetworkSettings& settings,
                                            std::span<const PublicKeyHash> owners,
                                            std::span<const Output> others = {});

/// The schedule that a scenario's run follows. In the model `relay` the target is always fixed.
[[nodiscard]] TargetSchedule schedule_of(const Scenario& scenario);

/// Whether `network.block_interval_seconds` is given and sets the first target, so that all
/// participants together find a block in this time. With a schedule, `hashes_per_block` comes
/// first.
[[nodiscard]] bool interval_sets_target(const Scenario& scenario);

/// Returns the parameters of a scenario's network. They differ from those of its settings alone
/// where the block interval sets the difficulty.
[[nodiscard]] Parameters parameters_of(const Scenario& scenario,
                                       std::span<const PublicKeyHash> owners,
                                       std::span<const Output> others = {});

/// Returns the parameters of a network with these signers. Settings of mining do not count.
[[nodiscard]] Parameters signed_parameters(const NetworkSettings& settings, Signers signers,
                                           std::span<const PublicKeyHash> owners,
                                           std::span<const Output> others = {});

}  // namespace bezant::sim
