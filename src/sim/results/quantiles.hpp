// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "core/base/time.hpp"

namespace bezant::sim {

/// Computes quantiles of durations to within 1 part in 1024, and exactly below two milliseconds.
/// It is a histogram whose classes grow with the values, like HdrHistogram, so its memory does not
/// grow with the number of samples.
class Quantiles {
public:
    /// Adds a sample, or several equal ones. A negative one counts as 0.
    void add(Duration sample, std::uint64_t times = 1);

    [[nodiscard]] std::uint64_t count() const { return count_; }

    /// Returns the smallest duration that at least `parts_per_million` of the samples do not
    /// exceed, rounded down to the start of its class; 0 if there are no samples.
    [[nodiscard]] Duration at(std::uint32_t parts_per_million) const;

    /// The same for 1 %, 2 % … 99 %; nothing without samples.
    [[nodiscard]] std::vector<Duration> percentiles() const;

    /// Calls visit(duration, count) for each class that has samples, in ascending order.
    template <class Visit>
    void for_each(const Visit& visit) const {
        for (std::size_t index = 0; index < classes_.size(); ++index)
            if (classes_[index] > 0) visit(least_of(index), classes_[index]);
    }

private:
    /// Returns the least duration of a class.
    static Duration least_of(std::size_t index);

    std::vector<std::uint64_t> classes_;
    std::uint64_t count_ = 0;
};

}  // namespace bezant::sim
