// SPDX-License-Identifier: Apache-2.0
#include "study/statistics/difference.hpp"

#include <algorithm>
#include <cmath>

#include "core/base/check.hpp"
#include "study/statistics/sample_mean.hpp"

namespace bezant::statistics {

namespace {

/// Returns the length of the difference of two distances whose errors have this correlation.
double joined(double one, double other, double correlation) {
    return std::sqrt(std::max(0.0, one * one + other * other - 2 * correlation * one * other));
}

}  // namespace

double correlation_of(const std::vector<double>& first, const std::vector<double>& second) {
    CHECK(first.size() == second.size(), "each value has a partner");
    SampleMean of_first;
    SampleMean of_second;
    for (const double value : first) of_first.add(value);
    for (const double value : second) of_second.add(value);
    if (first.size() < 2 || of_first.variance() <= 0 || of_second.variance() <= 0) return 0;
    double products = 0;
    for (std::size_t i = 0; i < first.size(); ++i)
        products += (first[i] - of_first.mean()) * (second[i] - of_second.mean());
    const double covariance = products / static_cast<double>(first.size() - 1);
    return std::clamp(covariance / std::sqrt(of_first.variance() * of_second.variance()), -1.0,
                      1.0);
}

Interval interval_of_difference(const MeanWithInterval& first, const MeanWithInterval& second,
                                double correlation) {
    const double difference = first.mean - second.mean;
    return {difference - joined(first.mean - first.interval.low, second.interval.high - second.mean,
                                correlation),
            difference + joined(first.interval.high - first.mean, second.mean - second.interval.low,
                                correlation)};
}

}  // namespace bezant::statistics
