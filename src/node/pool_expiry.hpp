// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <map>

#include "node/driver/driver.hpp"

namespace bezant::node {

/// How long a payment stays in a node's pool: two weeks, as in Bitcoin Core (-mempoolexpiry).
inline constexpr Duration pool_time_max = seconds(std::int64_t{14} * 24 * 3'600);

/// Removes payments from a node's pool that have waited too long.
class PoolExpiry {
public:
    /// Notes the payments that are new, and removes those that were first noted `pool_time_max`
    /// ago, with all that depend on them. Costs a pass over the pool.
    void sweep(Driver& driver, Time now);

private:
    std::map<TransactionId, Time> noted_at_;
};

}  // namespace bezant::node
