// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/container/static_vector.hpp>
#include <cstdint>

#include "core/chain/block_tree.hpp"
#include "core/ledger/codec.hpp"
#include "core/rules/header_rules.hpp"

namespace bezant {

/// What the rules need to know of a chain whose headers are checked one after the other, and are
/// not kept.
class RecentHeaders {
public:
    /// Starts at the genesis block.
    explicit RecentHeaders(const Parameters& parameters);
    /// Starts at a block of a tree, after which the schedule `realtime` has this state.
    RecentHeaders(BlockIndex last, const BlockTree& blocks, const RealtimeState& realtime,
                  const Parameters& parameters);

    /// Appends the child of the last header.
    void add(const BlockHeader& header, const Parameters& parameters);
    /// The context of that child.
    [[nodiscard]] ParentContext context() const;

    /// Writes and reads all that it knows (docs/spec/formats.md, "Checkpoint"). Reading refuses
    /// numbers with which the rules could overflow.
    void encode(Encoder& out) const;
    [[nodiscard]] static RecentHeaders decode(Decoder& in);

private:
    RecentHeaders() = default;

    Height height_;
    CompactTarget target_;
    std::uint32_t period_time_ = 0;
    RealtimeState realtime_;
    boost::container::static_vector<std::uint32_t, median_time_blocks> times_;  ///< newest first
};

}  // namespace bezant
