// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <deque>
#include <memory>

#include "node/running_node.hpp"
#include "node/stratum/block_work.hpp"

namespace bezant::stratum {

/// Makes blocks for mining programs on the node's tip, and remembers the latest ones. They pay the
/// same owner as the blocks that the node mines itself. When the tip changes, all earlier work is
/// forgotten.
class WorkSource {
public:
    /// The node must outlive this object. `shape` restricts the number of transactions.
    explicit WorkSource(node::RunningNode& node, TreeShape shape = TreeShape::any)
        : node_(node), shape_(shape) {}

    struct Issued {
        std::uint64_t number = 0;  ///< counts from 1; never reused
        std::shared_ptr<const BlockWork> work;
        Time made_at;
    };

    /// The latest work, or new work if the tip has changed or the latest is older than
    /// `work_age_max`.
    const Issued& current();
    /// New work, with the current payments and time.
    const Issued& renew();

    /// The work with this number; null if it is forgotten.
    [[nodiscard]] std::shared_ptr<const BlockWork> find(std::uint64_t number);

private:
    void forget_old_tip();
    /// The time of `setmocktime`, or zero.
    [[nodiscard]] Time set_time() const { return node_.participant().ledger_time(Time{}); }

    node::RunningNode& node_;
    TreeShape shape_;
    BlockIndex tip_ = no_block;
    Time set_time_;  ///< when the latest work was made
    std::uint64_t next_number_ = 1;
    std::deque<Issued> issued_;  ///< the latest work on the current tip, oldest first
};

}  // namespace bezant::stratum
