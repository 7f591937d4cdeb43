// SPDX-License-Identifier: Apache-2.0
#include <algorithm>

#include "core/mempool/mempool.hpp"

namespace bezant {

namespace {

struct Candidate {
    FeeRate rate;
    std::uint64_t sequence = 0;
    TransactionIndex payment;

    /// Orders candidates by fee rate, the lowest first, and equal ones by age, the youngest first.
    bool operator<(const Candidate& other) const {
        if (rate.pays_less_than(other.rate)) return true;
        if (other.rate.pays_less_than(rate)) return false;
        return sequence > other.sequence;
    }
};

/// The payment's own fee rate or, if that is higher, its rate together with its descendants: so a
/// child that pays well keeps its parent in the pool. Of a long chain that a reorganisation has
/// returned, only about `descendants_max` of the nearest descendants count.
FeeRate worth_of(const PoolEntry& entry, const PoolGraph& graph, std::size_t descendants_max) {
    FeeRate alone;
    alone.add(entry);
    FeeRate together;
    for (const TransactionIndex payment : graph.descendants(entry.payment, descendants_max)) {
        together.add(*graph.find(payment));
    }
    return alone.pays_less_than(together) ? together : alone;
}

std::vector<Candidate> worst_first(const PoolGraph& graph, std::size_t descendants_max) {
    std::vector<Candidate> candidates;
    for (const TransactionIndex payment : graph.in_order()) {
        const PoolEntry& entry = *graph.find(payment);
        candidates.push_back({worth_of(entry, graph, descendants_max), entry.sequence, payment});
    }
    std::sort(candidates.begin(), candidates.end());
    return candidates;
}

}  // namespace

// Frees a tenth of the pool at a time. So all payments are sorted rarely, and that costs O(log n)
// for each payment that is added.
std::vector<TransactionIndex> Mempool::evict() {
    std::vector<TransactionIndex> evicted;
    reset_floor_if_roomy();
    if (graph_.bytes() <= limits_.bytes_max) return evicted;
    const std::uint64_t bytes_wanted = limits_.bytes_max / 10 * 9;
    for (const Candidate& candidate : worst_first(graph_, limits_.descendants_max)) {
        if (graph_.bytes() <= bytes_wanted) break;
        if (!contains(candidate.payment)) continue;
        const auto gone = graph_.descendants(candidate.payment);
        evicted.insert(evicted.end(), gone.begin(), gone.end());
        remove_with_descendants(candidate.payment);
        floor_ = candidate.rate;
    }
    return evicted;
}

/// Stops asking for more than the usual fee once half of the pool is empty.
void Mempool::reset_floor_if_roomy() {
    if (graph_.bytes() < limits_.bytes_max / 2) floor_.reset();
}

std::vector<TransactionIndex> Mempool::remove(TransactionIndex payment) {
    if (!contains(payment)) return {};
    std::vector<TransactionIndex> gone = descendants(payment);
    remove_with_descendants(payment);
    reset_floor_if_roomy();
    return gone;
}

void Mempool::remove_with_descendants(TransactionIndex payment) {
    for (const TransactionIndex gone : graph_.descendants(payment)) {
        graph_.remove(gone, archive_.transactions()[gone]);
    }
}

}  // namespace bezant
