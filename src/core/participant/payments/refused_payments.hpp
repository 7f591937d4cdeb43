// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/unordered/unordered_flat_map.hpp>
#include <ranges>

#include "core/chain/fact_index.hpp"
#include "core/participant/limits.hpp"
#include "core/participant/peers/peer.hpp"

namespace bezant {

/// Payments that were refused since the tip last moved. They are not fetched again.
class RefusedPayments {
public:
    void add(TransactionIndex payment, std::size_t bytes, Retry retry = Retry::never) {
        if (payments_.size() >= refused_payments_max || bytes_ + bytes > refused_payment_bytes_max)
            clear();
        if (payments_.emplace(payment, retry).second) bytes_ += bytes;
    }
    [[nodiscard]] bool contains(TransactionIndex payment) const {
        return !payments_.empty() && payments_.contains(payment);
    }
    /// Returns when the verdict on one of these payments may change.
    [[nodiscard]] Retry retry_of(TransactionIndex payment) const { return payments_.at(payment); }
    /// In no particular order.
    [[nodiscard]] auto payments() const { return std::views::keys(payments_); }
    void clear() {
        payments_.clear();
        bytes_ = 0;
    }
    [[nodiscard]] std::size_t memory_bytes() const {
        return payments_.bucket_count() * sizeof(*payments_.begin());
    }

private:
    boost::unordered_flat_map<TransactionIndex, Retry, IndexHasher> payments_;
    std::size_t bytes_ = 0;
};

}  // namespace bezant
