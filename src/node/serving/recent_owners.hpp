// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <deque>
#include <map>
#include <span>
#include <vector>

#include "core/ledger/transaction.hpp"

namespace bezant::serving {

/// Remembers whom the newest blocks concern, by the first bytes of each owner. That decides only
/// when a request is answered, and never what the answer is. So equal bytes do no harm.
class RecentOwners {
public:
    /// It knows nothing of the blocks up to this height.
    explicit RecentOwners(Height tip) : forgotten_(tip) {}

    /// Adds the block after `tip`, and forgets the oldest ones beyond the limits.
    void add_block(std::span<const PublicKeyHash> owners);

    [[nodiscard]] Height tip() const;
    /// Whether it remembers all blocks above this height.
    [[nodiscard]] bool knows_above(Height height) const { return height >= forgotten_; }
    /// Whether a block that it remembers is above this height, and concerns one of the owners.
    [[nodiscard]] bool concerns(std::span<const PublicKeyHash> owners, Height above) const;

private:
    Height forgotten_;
    std::deque<std::vector<std::size_t>> blocks_;  ///< the owners of each, oldest first
    std::size_t owner_count_ = 0;                  ///< in `blocks_`
    std::map<std::size_t, Height> last_heights_;   ///< by owner
};

}  // namespace bezant::serving
