// SPDX-License-Identifier: Apache-2.0
#include "core/participant/payments/relay_order.hpp"

#include <algorithm>

#include "core/mempool/pool_walk.hpp"
#include "core/participant/participant_state.hpp"

namespace bezant {

namespace {

void reorder_relay(ParticipantState& self) {
    const std::vector<TransactionIndex> parents_first = self.pool.payments();
    const auto has_parents_in_relay = [&](TransactionIndex payment) {
        return std::ranges::all_of(self.pool.entry(payment)->parents(), [&](TransactionIndex each) {
            return self.relay.contains(each);
        });
    };
    for (const TransactionIndex payment : parents_first)
        if (!has_parents_in_relay(payment)) self.relay.remove(payment);
    for (const TransactionIndex payment : parents_first) {
        if (!self.relay.contains(payment) && has_parents_in_relay(payment) &&
            !self.pool.has_too_many_ancestors(payment))
            self.relay.add(payment);
    }
}

/// Adds the descendants of newly confirmed payments that now have few enough ancestors.
void release_descendants(ParticipantState& self, std::span<const TransactionIndex> confirmed) {
    const Mempool& pool = self.pool;
    DistinctPayments found;
    for (const TransactionIndex payment : confirmed)
        for (const CoinIndex coin : self.archive.transactions()[payment].creates)
            if (const auto child = pool.spender(coin)) found.add(*child);
    std::vector<TransactionIndex> released;
    for (std::size_t next = 0; next < found.size(); ++next) {
        if (!self.relay.contains(found[next])) {
            if (pool.has_too_many_ancestors(found[next])) continue;
            released.push_back(found[next]);
        }
        for (const TransactionIndex child : pool.entry(found[next])->children()) found.add(child);
    }
    std::ranges::sort(released, {},
                      [&](TransactionIndex each) { return pool.entry(each)->sequence; });
    for (const TransactionIndex payment : released) self.relay.add(payment);
}

}  // namespace

void extend_relay(ParticipantState& self, const PoolChange& change) {
    if (!change.returned.empty()) {
        reorder_relay(self);
    } else if (self.relay.size() < self.pool.size()) {
        release_descendants(self, change.confirmed);
    }
}

}  // namespace bezant
