// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include <optional>
#include "core/base/amount.hpp"
#include "core/base/time.hpp"

namespace bezant::sim {

struct Scenario;

/// Returns part / whole, or 0 if `whole` is 0.
[[nodiscard]] inline double ratio(std::uint64_t part, std::uint64_t whole) {
    return whole == 0 ? 0 : static_cast<double>(part) / static_cast<double>(whole);
}

/// The changes of tips in which an honest participant undid blocks. Each participant counts.
struct Reorganisations {
    std::uint64_t count = 0;
    std::uint64_t depth_sum = 0;  ///< blocks undone
    std::uint64_t depth_max = 0;

    /// Counts a change of a tip that undoes this many blocks, if it undoes any.
    void add(std::uint64_t depth) {
        count += depth > 0 ? 1U : 0U;
        depth_sum += depth;
        depth_max = std::max(depth_max, depth);
    }
    [[nodiscard]] double depth_mean() const { return ratio(depth_sum, count); }
};

/// What a participant has earned on the main chain.
struct Revenue {
    double hash_share = 0;  ///< at the start
    std::uint64_t blocks = 0;
    Amount amount{};  ///< subsidies and fees
    bool is_attacker = false;
};

/// The measures of the main chain that both models have. They cover the time from the start to the
/// publication of its last block, or to the end of `workload.duration` if that has ended the
/// mining.
struct ChainFigures {
    ChainFigures() = default;
    /// Starts with a chain without blocks.
    ChainFigures(const Scenario& scenario, Reorganisations the_reorganisations);

    /// Adds a block of the main chain, which was published at this moment since the start.
    void add(std::uint32_t miner, Duration published, Amount reward);

    [[nodiscard]] Duration span() const;
    [[nodiscard]] double block_interval_seconds() const;
    /// A participant's share of all rewards; of all blocks if there are no rewards.
    [[nodiscard]] double share_of(const Revenue& of) const {
        return rewards == Amount{} ? ratio(of.blocks, blocks)
                                   : ratio(of.amount.value, rewards.value);
    }
    /// Its rewards in BZT an hour.
    [[nodiscard]] double per_hour(const Revenue& of) const;

    /// Empty for real nodes, which do not report them.
    std::optional<Reorganisations> reorganisations = Reorganisations{};
    std::vector<Revenue> revenues;  ///< by participant
    std::uint64_t blocks = 0;
    Amount rewards;

private:
    Duration last_block_;
    Duration duration_;                ///< of the workload
    std::uint32_t blocks_wanted_ = 0;  ///< by the workload
};

}  // namespace bezant::sim
