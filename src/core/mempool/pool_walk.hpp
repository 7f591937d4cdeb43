// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <boost/unordered/unordered_flat_set.hpp>
#include <cstddef>
#include <utility>
#include <vector>

#include "core/base/check.hpp"
#include "core/chain/fact_index.hpp"
#include "core/mempool/pool_graph.hpp"

namespace bezant {

/// A list of payments without duplicates. A short list is searched; a longer one has a hash table.
class DistinctPayments {
public:
    void add(TransactionIndex payment) {
        if (list_.size() < searched_max) {
            if (std::ranges::find(list_, payment) != list_.end()) return;
        } else {
            if (table_.empty()) table_.insert(list_.begin(), list_.end());
            if (!table_.insert(payment).second) return;
        }
        if (list_.empty()) list_.reserve(usual_max);
        list_.push_back(payment);
    }

    [[nodiscard]] std::size_t size() const { return list_.size(); }
    [[nodiscard]] TransactionIndex operator[](std::size_t at) const { return list_[at]; }
    [[nodiscard]] std::vector<TransactionIndex> take() && { return std::move(list_); }

private:
    static constexpr std::size_t usual_max = 8;
    static constexpr std::size_t searched_max = 32;

    std::vector<TransactionIndex> list_;
    boost::unordered_flat_set<TransactionIndex, IndexHasher> table_;
};

/// The payment and those that can be reached from it by `links`, which is &PoolEntry::parents or
/// &PoolEntry::children; the nearest first. A payment for which `counts(payment)` is false is left
/// out and not passed through. Stops when more than `count_max` are found. Linear in the links that
/// it follows.
template <class Links, class Counts>
[[nodiscard]] std::vector<TransactionIndex> walk(const PoolGraph& graph, TransactionIndex payment,
                                                 Links links, std::size_t count_max,
                                                 const Counts& counts) {
    DistinctPayments found;
    found.add(payment);
    for (std::size_t next = 0; next < found.size(); ++next) {
        const PoolEntry* entry = graph.find(found[next]);
        CHECK(entry != nullptr, "links lead to payments of the pool");
        for (const TransactionIndex other : (entry->*links)()) {
            if (found.size() > count_max) return std::move(found).take();
            if (counts(other)) found.add(other);
        }
    }
    return std::move(found).take();
}

}  // namespace bezant
