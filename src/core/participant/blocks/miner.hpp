// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/time.hpp"
#include "core/chain/fact_index.hpp"
#include "core/ledger/block.hpp"

namespace bezant {

class Turn;
struct BlockPreferences;
struct ParticipantState;

/// Returns the block that this participant would mine now: on its tip, with payments of its pool,
/// and signed by its key. Only the nonce is missing.
[[nodiscard]] Block next_block(const ParticipantState& self, Time now,
                               const BlockPreferences& preferences);

/// Mines blocks. On a network with sampled proof of work, nobody searches for nonces, so there are
/// no jobs: the block is made at the moment at which it is granted.
class Miner {
public:
    void switch_to(Turn& turn, bool on);
    [[nodiscard]] bool is_on() const { return on_; }
    /// Replaces the current job after the tip has moved.
    void replace_job(Turn& turn);
    /// Handles the timer: makes a new job with new payments and the current time.
    void refresh(Turn& turn);

    /// Completes the block of one of the last jobs on this tip. A nonce for any other job is too
    /// late, and is ignored.
    void process_nonce(Turn& turn, std::uint64_t job, std::uint32_t nonce);
    /// Makes a block now, on a network with sampled proof of work.
    void mine_granted_block(Turn& turn);

    [[nodiscard]] std::size_t memory_bytes() const;

private:
    struct Job {
        std::uint64_t number = 0;
        Block block;
    };

    void give_out_job(Turn& turn);
    void wake_later(Turn& turn);
    static void publish(Turn& turn, const Block& block);

    bool on_ = false;
    bool timing_ = false;  ///< whether a timer is running
    std::uint64_t next_job_ = 1;
    std::vector<Job> jobs_;  ///< the latest on this tip, oldest first
};

}  // namespace bezant
