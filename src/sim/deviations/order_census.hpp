// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <vector>

#include "sim/deviations/deviation.hpp"
#include "sim/workload/order.hpp"

namespace bezant::sim {

/// Counts the results of the user's orders, and keeps the refused ones.
class OrderCensus {
public:
    void add(const OrderResult& result);

    /// Returns the refused orders, in the order of their results.
    [[nodiscard]] const std::vector<OrderResult>& refused() const { return refused_; }

    /// Returns a deviation of the kind `load` if a payment was refused, and one of the kind `order`
    /// if another order was. Each names the first of them.
    [[nodiscard]] std::vector<Deviation> deviations() const;

private:
    std::uint64_t payments_ = 0;
    std::uint64_t others_ = 0;
    std::vector<OrderResult> refused_;
};

}  // namespace bezant::sim
