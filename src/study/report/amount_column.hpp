// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <string>

#include "core/base/amount.hpp"

namespace bezant::report {

/// A column of amounts, aligned on the decimal point. make_room must be called for every amount
/// before the first is written.
class AmountColumn {
public:
    /// Starts with room for this many digits before and after the point.
    explicit AmountColumn(std::size_t digits = 1, std::size_t decimals = 2)
        : digits_(digits), decimals_(decimals) {}

    void make_room(Amount amount);

    /// Returns the amount, padded with blanks to the width of the column.
    [[nodiscard]] std::string text(Amount amount) const;
    [[nodiscard]] std::size_t width() const { return digits_ + 1 + decimals_; }

private:
    std::size_t digits_;
    std::size_t decimals_;
};

}  // namespace bezant::report
