// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "sim/scenario/scenario_source.hpp"

namespace bezant::cli {

/// What a run takes, or may take.
struct RunCost {
    double seconds = 0;                                     ///< of processor time
    std::optional<std::uint64_t> megabytes = std::nullopt;  ///< of 1,000,000 bytes
};

/// A run whose speed is measured.
struct BenchCase {
    std::string_view name;
    std::string_view scenario;   ///< name of a built-in scenario
    std::uint32_t participants;  ///< 0: as in the scenario
    std::uint32_t blocks;        ///< 0: as in the scenario
    std::string_view duration;   ///< empty: as in the scenario
    bool takes_minutes;          ///< run it only with --only or --all
    /// Without one, a participant and block may take twice as long as in the first case.
    std::optional<RunCost> target;
};

[[nodiscard]] std::span<const BenchCase> bench_cases();

/// The scenario of a case. `participants` and `blocks` override the numbers of the case.
[[nodiscard]] sim::ScenarioChoice choice_of(const BenchCase& bench_case,
                                            std::optional<std::uint32_t> participants,
                                            std::optional<std::uint32_t> blocks);

}  // namespace bezant::cli
