// SPDX-License-Identifier: Apache-2.0
#include "core/mempool/orphan_pool.hpp"

#include <algorithm>

namespace bezant {

void OrphanPool::add(TransactionIndex payment, std::size_t payment_bytes,
                     std::span<const CoinIndex> missing) {
    const std::size_t bytes = payment_bytes + missing.size() * missing_coin_bytes;
    if (count_max_ == 0 || bytes > bytes_max_ || contains(payment)) return;
    while (orphans_.size() >= count_max_ || bytes_ + bytes > bytes_max_)
        erase(orphans_.begin()->first);
    const Arrival arrival = next_arrival_++;
    orphans_.emplace(arrival, Orphan{payment, bytes, {missing.begin(), missing.end()}});
    arrivals_.emplace(payment, arrival);
    for (const CoinIndex coin : missing) waiting_[coin].push_back(arrival);
    bytes_ += bytes;
}

void OrphanPool::remove(TransactionIndex payment) {
    const auto found = arrivals_.find(payment);
    if (found != arrivals_.end()) erase(found->second);
}

void OrphanPool::erase(Arrival arrival) {
    const auto orphan = orphans_.find(arrival);
    for (const CoinIndex coin : orphan->second.missing) stop_waiting(arrival, coin);
    arrivals_.erase(orphan->second.payment);
    bytes_ -= orphan->second.bytes;
    orphans_.erase(orphan);
}

void OrphanPool::stop_waiting(Arrival arrival, CoinIndex coin) {
    const auto waiting = waiting_.find(coin);
    if (waiting == waiting_.end()) return;  // the orphan names this coin twice
    std::erase(waiting->second, arrival);
    if (waiting->second.empty()) waiting_.erase(waiting);
}

std::vector<TransactionIndex> OrphanPool::take_waiting_for(std::span<const CoinIndex> coins) {
    std::vector<Arrival> found;
    for (const CoinIndex coin : coins) {
        const auto waiting = waiting_.find(coin);
        if (waiting != waiting_.end())
            found.insert(found.end(), waiting->second.begin(), waiting->second.end());
    }
    std::ranges::sort(found);
    found.erase(std::ranges::unique(found).begin(), found.end());
    std::vector<TransactionIndex> taken;
    taken.reserve(found.size());
    for (const Arrival arrival : found) {
        taken.push_back(orphans_.at(arrival).payment);
        erase(arrival);
    }
    return taken;
}

}  // namespace bezant
