// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <span>

namespace bezant::statistics {

/// How well a sample fits a distribution.
struct GoodnessOfFit {
    double statistic = 0;  ///< distance between sample and distribution
    /// The probability of this distance or more, if the sample follows the distribution.
    double p_value = 0;
};

/// Makes the one-sample Kolmogorov-Smirnov test. `law` returns the probability of at most a given
/// value, and must be continuous. The statistic is the largest difference between it and the
/// sample's own proportion. The sample must not be empty. The p-value is exact up to 200 values
/// (Marsaglia, Tsang, Wang 2003). Beyond that it is from the limiting distribution with the
/// correction of Vrbik (2018), whose error there is below 0.0001.
[[nodiscard]] GoodnessOfFit kolmogorov_smirnov_test(std::span<const double> sample,
                                                    const std::function<double(double)>& law);

/// Returns the probability that the statistic of this many values is below `distance`, if they
/// follow the distribution.
[[nodiscard]] double kolmogorov_smirnov_chance(std::size_t values, double distance);

/// Makes Pearson's chi-squared test: it compares how often each class was seen with the
/// probabilities of the classes, which must be positive and add up to one. `fitted` is the number
/// of parameters of the distribution that were estimated from the same sample. There must be at
/// least two classes more than that. The result is valid if about five or more observations are
/// expected in each class.
[[nodiscard]] GoodnessOfFit chi_squared_test(std::span<const std::uint64_t> seen,
                                             std::span<const double> chances,
                                             std::size_t fitted = 0);

}  // namespace bezant::statistics
