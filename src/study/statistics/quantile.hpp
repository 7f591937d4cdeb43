// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace bezant::statistics {

/// Returns how many standard deviations an interval of this confidence extends to either side of
/// the mean of a normal distribution: 1.96 for 0.95. `confidence` must be between 0 and 1.
[[nodiscard]] double normal_quantile(double confidence);

/// Returns the same for a mean whose standard deviation was estimated with this many degrees of
/// freedom, at least one (Student 1908).
[[nodiscard]] double student_quantile(double confidence, double degrees);

}  // namespace bezant::statistics
