// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "sim/mining/hash_rate.hpp"
#include "sim/observer.hpp"

namespace bezant::sim {

/// Adds up the hash rates of a run and counts who finds the blocks. A miner's nominal rate is the
/// one that the scenario gives it at a moment; its effective rate is 0 while it does not run. Each
/// call takes O(1).
class HashRateCensus {
public:
    /// All miners run at first.
    explicit HashRateCensus(std::span<const HashRate> rates);

    // `at` counts from the start.
    void set_rate(ParticipantId who, HashRate rate, Duration at);
    void set_running(ParticipantId who, bool is_running, Duration at);
    /// Counts a block that was found while all miners were mining.
    void count_block(ParticipantId who);
    /// Ends the census, because the workload has ended. Later calls change nothing.
    void close(Duration at);

    /// A sum over the nominal rates, and the same sum over the effective ones.
    struct Sums {
        double nominal = 0;
        double effective = 0;
    };
    /// Returns a miner's share of the hash rate, as a mean over the moments of all blocks.
    [[nodiscard]] Sums share_of(ParticipantId who) const;
    /// Returns the hashes of all miners, if they mined all the time.
    [[nodiscard]] Sums hashes() const { return hashes_; }
    [[nodiscard]] std::uint64_t blocks_of(ParticipantId who) const { return miners_[who].blocks; }
    [[nodiscard]] std::uint64_t blocks() const { return blocks_; }
    [[nodiscard]] std::uint32_t size() const { return static_cast<std::uint32_t>(miners_.size()); }
    /// Returns the time from the start to `close`.
    [[nodiscard]] Duration span() const { return counted_until_; }
    [[nodiscard]] bool is_closed() const { return is_closed_; }

private:
    struct Miner {
        std::uint64_t rate = 0;
        bool is_running = true;
        std::uint64_t blocks = 0;
        Sums expected{};         ///< blocks, until its last change
        Sums blocks_per_rate{};  ///< the census's, at that change
    };

    [[nodiscard]] Sums expected_blocks(const Miner& miner) const;
    void change(Miner& miner, std::uint64_t rate, bool is_running, Duration at);
    void count_hashes(Duration until);

    std::vector<Miner> miners_;
    std::uint64_t nominal_rate_ = 0;
    std::uint64_t effective_rate_ = 0;
    Sums blocks_per_rate_;  ///< the blocks that one unit of hash rate could expect so far
    Sums hashes_;
    std::uint64_t blocks_ = 0;
    Duration counted_until_;
    bool is_closed_ = false;
};

}  // namespace bezant::sim
