// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include <array>
#include <cmath>
#include "sim/scenario.hpp"
#include "study/statistics/interval.hpp"
#include "study/statistics/sample_mean.hpp"

namespace bezant::fidelity {

/// The confidence of each finding. There are about ninety, so eleven of twelve runs of the
/// suite have no finding that disagrees by chance. The default seed of the suite gives such a run.
inline constexpr double confidence = 0.999;

/// Shares are shown in percent.
inline constexpr double percent = 100;

/// A model that a check should notice to be wrong.
struct WrongModel {
    std::string_view what;  ///< the same for all findings of a check: "10 % more hash rate"
    double value = 0;       ///< what the simulation gives if it follows this model
};

/// A number from theory or measurement, compared with its value in simulations.
struct Finding {
    std::string what;
    double expected = 0;
    double simulated = 0;
    statistics::Interval interval;  ///< of the simulated value, with `confidence`
    std::uint64_t samples = 0;
    /// The p-value of a test of fit. If there is one it decides, otherwise the interval does.
    std::optional<double> p_value{};
    /// For the power of the check (study/fidelity/power.hpp). Findings that rest on the same runs
    /// are not independent: only one of them should have it.
    std::optional<WrongModel> wrong{};
    /// The documentation says how far the simulation is from the source, and why. So a finding that
    /// does not agree is no failure.
    bool known_to_differ = false;

    /// If set, it decides: the largest difference from `expected`, as a part of that. It is for a
    /// closed form that leaves out small effects.
    std::optional<double> tolerance{};

    /// Returns whether simulation and theory agree.
    [[nodiscard]] bool agrees() const {
        if (tolerance) return std::abs(simulated - expected) <= *tolerance * expected;
        if (p_value) return *p_value >= 1 - confidence;
        return interval.low <= expected && expected <= interval.high;
    }
};

/// Returns the interval of a mean of shares in percent, which stays from 0 to 100. There must be at
/// least two.
[[nodiscard]] statistics::Interval interval_of_shares(const statistics::SampleMean& shares);

/// Compares with `expected` the place at which a mean is zero. The mean must be linear. Each run
/// has measured it at both `places`. The interval is that of the delta method.
[[nodiscard]] Finding zero_of_line(std::string what, double expected, std::array<double, 2> places,
                                   std::span<const std::array<double, 2>> runs);

/// Calls job(0), job(1), … job(count - 1) once each. The order is arbitrary, and several may run at
/// a time.
using Runner = std::function<void(std::size_t count, const std::function<void(std::size_t)>& job)>;

/// How the checks are run.
struct Plan {
    /// The amount of simulation: 1 for the whole suite. With less, checks leave out findings for
    /// which it is not enough.
    double scale = 1;
    std::uint64_t seed = 1;
    Runner runner;
    /// Changes each scenario but not the theory it is compared with. Tests use this to show that
    /// the suite detects deviations.
    std::function<void(sim::Scenario&)> modify{};

    /// Whether this is a short version of the suite.
    [[nodiscard]] bool is_quick() const { return scale < 1; }
    /// Returns `full` times the scale, but at least `least`.
    [[nodiscard]] std::uint32_t scaled(std::uint32_t full, std::uint32_t least) const;
    /// Returns the seed of this run of a check.
    [[nodiscard]] std::uint64_t seed_of(std::string_view check, std::uint64_t run) const;
};

/// A comparison of simulations with known results.
struct Check {
    std::string_view name;    ///< on the command line
    std::string_view title;   ///< shown to people
    std::string_view source;  ///< of the known results
    std::string_view unit;    ///< of the findings' numbers, or empty
    std::vector<Finding> (*run)(const Plan& plan);
};

/// Returns all checks.
[[nodiscard]] std::span<const Check> checks();

// Each check is explained in its own file.
[[nodiscard]] std::vector<Finding> check_block_intervals(const Plan& plan);
[[nodiscard]] std::vector<Finding> check_revenue(const Plan& plan);
[[nodiscard]] std::vector<Finding> check_difficulty(const Plan& plan);
[[nodiscard]] std::vector<Finding> check_fork_rate(const Plan& plan);
[[nodiscard]] std::vector<Finding> check_gervais_study(const Plan& plan);
[[nodiscard]] std::vector<Finding> check_confirmation(const Plan& plan);
[[nodiscard]] std::vector<Finding> check_double_spend(const Plan& plan);
[[nodiscard]] std::vector<Finding> check_selfish_mining(const Plan& plan);
[[nodiscard]] std::vector<Finding> check_strategies(const Plan& plan);
[[nodiscard]] std::vector<Finding> check_recovery(const Plan& plan);
[[nodiscard]] std::vector<Finding> check_profit_lag(const Plan& plan);
[[nodiscard]] std::vector<Finding> check_two_attackers(const Plan& plan);
[[nodiscard]] std::vector<Finding> check_eclipse(const Plan& plan);
[[nodiscard]] std::vector<Finding> check_finality(const Plan& plan);
[[nodiscard]] std::vector<Finding> check_quorum(const Plan& plan);

}  // namespace bezant::fidelity
