// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <iterator>
#include <optional>
#include <vector>

#include "sim/deviations/census.hpp"
#include "sim/deviations/wishes.hpp"
#include "sim/summary.hpp"

namespace bezant::sim {

/// A run that has ended, in either model.
struct EndedRun {
    const Wishes& wishes;
    const Scenario& scenario;  ///< as the attack has prepared it
    const Census& census;
    std::uint64_t height = 0;  ///< of the main chain
    Summary::Stalls stalls{};
    bool has_window = true;  ///< the load has lasted longer than the warm-up
};

// Each of these compares one quantity, and returns nothing if it is as asked.
[[nodiscard]] std::optional<Deviation> compare_workload_payments(const EndedRun& run);
[[nodiscard]] std::optional<Deviation> compare_payments_in_stalls(const EndedRun& run);
[[nodiscard]] std::optional<Deviation> compare_block_interval(const EndedRun& run);
[[nodiscard]] std::optional<Deviation> compare_hash_shares(const EndedRun& run);
[[nodiscard]] std::optional<Deviation> compare_length(const EndedRun& run);

/// Returns the deviations of a run and of its attack, except those that the scenario accepts.
[[nodiscard]] inline std::vector<Deviation> deviations_of(
    const EndedRun& run, const std::optional<AttackOutcome>& attack) {
    std::vector<Deviation> all;
    const bool is_mined = run.scenario.network.signers == 0;
    for (const auto& found :
         {compare_workload_payments(run), is_mined ? std::nullopt : compare_payments_in_stalls(run),
          is_mined ? compare_block_interval(run) : std::nullopt,
          is_mined ? compare_hash_shares(run) : std::nullopt, run.census.faults.wrong_parts(),
          compare_length(run)})
        if (found) all.push_back(*found);
    std::ranges::move(run.census.orders.deviations(), std::back_inserter(all));
    if (attack) all.insert(all.end(), attack->deviations.begin(), attack->deviations.end());
    std::erase_if(all, [&](const Deviation& each) {
        return std::ranges::count(run.scenario.accept_deviations, each.kind) > 0;
    });
    return all;
}

}  // namespace bezant::sim
