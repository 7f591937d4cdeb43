// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>

#include "study/statistics/interval.hpp"

namespace bezant::statistics {

/// Computes the mean of a series of numbers and its confidence interval, without storing the
/// numbers and without cancellation (Welford 1962). The same numbers in the same order give exactly
/// the same result. Another order may change the last bits, so use a fixed order.
class SampleMean {
public:
    /// Adds a number, which must be finite.
    void add(double value);

    [[nodiscard]] std::uint64_t count() const { return count_; }
    /// Returns the mean of at least one number.
    [[nodiscard]] double mean() const;
    /// Returns the unbiased variance of at least two numbers.
    [[nodiscard]] double variance() const;
    /// Returns Student's interval for the true mean (Student 1908), or nothing for fewer than two
    /// numbers. It is exact if the numbers follow the normal distribution, and a good approximation
    /// for a few dozen of any. `confidence` must be between 0 and 1.
    [[nodiscard]] std::optional<Interval> interval(double confidence = default_confidence) const;

private:
    std::uint64_t count_ = 0;
    double mean_ = 0;
    double squares_ = 0;  ///< sum of squared distances from the mean
};

}  // namespace bezant::statistics
