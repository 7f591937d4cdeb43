// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <vector>

#include "study/statistics/interval.hpp"

namespace bezant::statistics {

/// A mean and its interval, which contains it.
struct MeanWithInterval {
    double mean = 0;
    Interval interval;
};

/// Returns Pearson's correlation of two series of the same length, or 0 if one of them is constant.
[[nodiscard]] double correlation_of(const std::vector<double>& first,
                                    const std::vector<double>& second);

/// Returns the interval for first.mean - second.mean from the intervals of both and the correlation
/// of the series they rest on. The method is known as "square and add" and as MOVER. From Student's
/// intervals it makes Student's interval for the mean of the differences of pairs. Other intervals
/// lend it their form: where both means are 0, it reaches as far as they do.
[[nodiscard]] Interval interval_of_difference(const MeanWithInterval& first,
                                              const MeanWithInterval& second, double correlation);

}  // namespace bezant::statistics
