// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <deque>
#include <optional>

#include "class/messages.hpp"
#include "core/participant/participant.hpp"

namespace bezant::web {

/// A phone's search for a nonce, one attempt at a time, so that a student can watch it.
class Search {
public:
    /// Takes the participant's next block if its tip or its pool has changed. The attempts are
    /// counted from zero on each tip.
    void follow(const Participant& miner, Time now);
    /// Tries the next nonce of the block. Returns the block if its hash is below the target.
    [[nodiscard]] std::optional<Block> attempt();

    [[nodiscard]] page::Search view(const Parameters& parameters) const;

private:
    Block block_;
    Uint256 target_;
    BlockIndex tip_ = no_block;
    std::vector<TransactionIndex> pool_;
    std::uint32_t next_nonce_ = 0;
    std::deque<page::TriedNonce> latest_;  ///< the newest first
    std::optional<page::TriedNonce> best_;
};

}  // namespace bezant::web
