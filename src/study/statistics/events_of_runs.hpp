// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "study/statistics/interval.hpp"
#include "study/statistics/sample_mean.hpp"

// Intervals for events that happen by chance within each of several runs, such as stale blocks. The
// mean over the runs has at least the variance that independent events have. If the runs differ by
// more, because events come in groups or because each run has its own network, the interval is
// wider.

namespace bezant::statistics {

/// Returns the interval for the mean number of events in a run, from the numbers in at least two
/// runs. It is the score interval of the Poisson distribution: it begins at 0 or above, and has a
/// positive width even if there was no event.
[[nodiscard]] Interval interval_of_events(const SampleMean& runs,
                                          double confidence = default_confidence);

/// Returns the interval for the mean of a share, from the shares in at least two runs. `trials` is
/// the number of cases of which they are shares, in all runs together. It is Wilson's interval for
/// the number of independent cases that would have the same variance.
[[nodiscard]] Interval interval_of_shares(const SampleMean& runs, double trials,
                                          double confidence = default_confidence);

}  // namespace bezant::statistics
