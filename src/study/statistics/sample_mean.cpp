// SPDX-License-Identifier: Apache-2.0
#include "study/statistics/sample_mean.hpp"

#include <cmath>

#include "core/base/check.hpp"
#include "study/statistics/quantile.hpp"

namespace bezant::statistics {

void SampleMean::add(double value) {
    CHECK(std::isfinite(value), "only finite numbers have a mean");
    ++count_;
    const double distance = value - mean_;
    mean_ += distance / static_cast<double>(count_);
    squares_ += distance * (value - mean_);
}

double SampleMean::mean() const {
    CHECK(count_ > 0, "a mean needs at least one number");
    return mean_;
}

double SampleMean::variance() const {
    CHECK(count_ > 1, "a variance needs at least two numbers");
    return squares_ / static_cast<double>(count_ - 1);
}

std::optional<Interval> SampleMean::interval(double confidence) const {
    if (count_ < 2) return std::nullopt;
    const auto numbers = static_cast<double>(count_);
    const double half_width =
        student_quantile(confidence, numbers - 1) * std::sqrt(variance() / numbers);
    return Interval{mean_ - half_width, mean_ + half_width};
}

}  // namespace bezant::statistics
