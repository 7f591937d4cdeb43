// SPDX-License-Identifier: Apache-2.0
#include "core/crypto/frequent_keys.hpp"

#include "core/crypto/signatures/multiples.hpp"

namespace bezant {

FrequentKeys::FrequentKeys() = default;
FrequentKeys::~FrequentKeys() = default;

const KeyMultiples* FrequentKeys::count_use(const PublicKey& key) {
    if (const auto known = tables_.find(key); known != tables_.end()) return known->second.get();
    if (tables_.size() == tables_max) return nullptr;
    if (uses_.size() == counts_max) uses_.clear();
    if (++uses_[key] < uses_before_table) return nullptr;
    uses_.erase(key);
    return tables_.emplace(key, multiples_of(key)).first->second.get();
}

}  // namespace bezant
