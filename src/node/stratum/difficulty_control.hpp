// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>

#include "core/base/time.hpp"
#include "node/stratum/share_difficulty.hpp"

namespace bezant::stratum {

/// Chooses the share difficulty of one mining program, so that a share arrives every few seconds:
/// often enough to measure its hash rate, and seldom enough to process. Doubles or halves the
/// difficulty, several times at once if needed.
class DifficultyControl {
public:
    /// The intended time between shares.
    static constexpr Duration share_interval = seconds(5);
    /// The difficulty is adjusted after this many shares, or after this time.
    static constexpr std::int64_t shares_enough = 40;
    static constexpr Duration time_enough = seconds(20);

    /// The initial difficulty: about 17 million hashes, which one processor computes in a second.
    static ShareDifficulty default_start() { return ShareDifficulty::of_exponent(-8); }

    explicit DifficultyControl(Time now, ShareDifficulty start = default_start())
        : current_(start), since_(now) {}

    [[nodiscard]] ShareDifficulty current() const { return current_; }
    void count_share() { ++shares_; }
    /// Whether shares arrive so fast that the difficulty should rise now. False if it cannot rise.
    [[nodiscard]] bool is_flooded(Time now) const;
    /// Adjusts the difficulty to the shares since the last adjustment, if there were enough of them
    /// or enough time has passed. The difficulty never exceeds `highest`.
    void adjust(Time now, ShareDifficulty highest);

private:
    ShareDifficulty current_;
    bool is_highest_ = false;  ///< the difficulty cannot rise further
    Time since_;
    std::int64_t shares_ = 0;
};

}  // namespace bezant::stratum
