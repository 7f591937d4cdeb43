// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace bezant::statistics {

/// The default confidence of intervals: 95 of 100 samples lead to an interval that contains the
/// true value.
inline constexpr double default_confidence = 0.95;

/// A range that contains the true value with some confidence. Both ends are included.
struct Interval {
    double low = 0;
    double high = 0;

    [[nodiscard]] double half_width() const { return (high - low) / 2; }

    friend bool operator==(const Interval&, const Interval&) = default;
};

}  // namespace bezant::statistics
