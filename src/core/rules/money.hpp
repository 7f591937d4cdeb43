// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>

#include "core/base/amount.hpp"
#include "core/base/check.hpp"

namespace bezant {

/// A sum of unchecked amounts that stays below a bound.
class MoneySum {
public:
    explicit MoneySum(Amount bound) : bound_(bound) {}

    /// Adds the amount. If the sum would exceed the bound, returns false and does not change it.
    [[nodiscard]] bool add(Amount amount) {
        const auto sum = checked_add(sum_, amount);
        if (!sum || *sum > bound_) return false;
        sum_ = *sum;
        return true;
    }

    [[nodiscard]] Amount total() const { return sum_; }

private:
    Amount bound_;
    Amount sum_;
};

/// The sum of two amounts that were checked before, so that it cannot exceed the supply.
[[nodiscard]] inline Amount sum_of_checked(Amount left, Amount right) {
    const auto sum = checked_add(left, right);
    CHECK(sum, "parts of the money there is add up to no more than all of it");
    return *sum;
}

/// The sum of `amount_of(item)` over all items, which were checked before.
template <class Items, class AmountOf>
[[nodiscard]] Amount sum_of_checked(const Items& items, AmountOf amount_of) {
    Amount sum;
    for (const auto& item : items) sum = sum_of_checked(sum, std::invoke(amount_of, item));
    return sum;
}

}  // namespace bezant
