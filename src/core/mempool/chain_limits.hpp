// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <span>

#include "core/mempool/mempool.hpp"
#include "core/mempool/pool_walk.hpp"

namespace bezant {

/// Whether a new payment may spend coins of these unconfirmed payments, by the limits on the
/// numbers of ancestors and descendants. The functions return those of an unconfirmed payment,
/// itself included. They may stop as soon as there are more than the limit allows.
template <class Ancestors, class Descendants>
[[nodiscard]] bool is_within_chain_limits(std::span<const TransactionIndex> parents,
                                          const MempoolLimits& limits,
                                          const Ancestors& ancestors_of,
                                          const Descendants& descendants_of) {
    DistinctPayments ancestors;
    for (const TransactionIndex parent : parents) {
        for (const TransactionIndex ancestor : ancestors_of(parent)) ancestors.add(ancestor);
        if (ancestors.size() >= limits.ancestors_max) break;
    }
    if (ancestors.size() >= limits.ancestors_max) return false;
    return std::ranges::none_of(std::move(ancestors).take(), [&](TransactionIndex ancestor) {
        return descendants_of(ancestor).size() >= limits.descendants_max;
    });
}

/// Whether a new payment may spend coins of these payments of the pool, by the pool's limits.
[[nodiscard]] inline bool is_within_chain_limits(std::span<const TransactionIndex> parents,
                                                 const Mempool& pool) {
    return is_within_chain_limits(
        parents, pool.limits(), [&](TransactionIndex payment) { return pool.ancestors(payment); },
        [&](TransactionIndex payment) { return pool.descendants(payment); });
}

}  // namespace bezant
