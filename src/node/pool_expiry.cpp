// SPDX-License-Identifier: Apache-2.0
#include "node/pool_expiry.hpp"

#include <utility>

namespace bezant::node {

void PoolExpiry::sweep(Driver& driver, Time now) {
    const Mempool& pool = driver.participant().mempool();
    const std::map<TransactionId, Time> before = std::exchange(noted_at_, {});
    std::vector<TransactionId> expired;
    for (const TransactionIndex payment : pool.payments()) {
        const TransactionId& id = driver.archive().transactions()[payment].id;
        const auto found = before.find(id);
        const Time since = found == before.end() ? now : found->second;
        if (now < since + pool_time_max) {
            noted_at_.emplace(id, since);
        } else {
            expired.push_back(id);
        }
    }
    for (const TransactionId& id : expired)
        if (const auto payment = pool.find(id)) driver.handle(PaymentExpired{*payment});
}

}  // namespace bezant::node
