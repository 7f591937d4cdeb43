// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/json/value.hpp>
#include <cstdint>
#include <string>

#include "cli/common/failure.hpp"
#include "sim/scenario/scenario_source.hpp"

namespace bezant::cli {

/// The costs and results of a run. Processor time is the sum over all threads.
struct Measured {
    std::string name;
    std::uint64_t participants = 0;
    std::uint64_t blocks = 0;    ///< number of blocks found
    std::uint64_t payments = 0;  ///< number of payments confirmed
    double virtual_seconds = 0;
    double wall_seconds = 0;       ///< without the set-up
    double cpu_seconds = 0;        ///< without the set-up
    double setup_cpu_seconds = 0;  ///< processor time of the set-up
    std::uint64_t events = 0;
    std::uint64_t peak_rss_bytes = 0;
    /// Time until half, or nine in ten, of the participants have a block. Where participants only
    /// relay blocks, the median over all blocks; otherwise a quantile over blocks and participants.
    double p50_ms = 0;
    double p90_ms = 0;
    std::string digest;

    [[nodiscard]] double cpu_us_per_participant_block() const;
};

/// The figures with the names that `bezant bench sim --json` gives them.
[[nodiscard]] boost::json::object to_json(const Measured& measured);

/// Runs a scenario in a child process, so that its peak memory is measured separately. With
/// `has_output`, it also makes the summary, events, tables, ledger and report of `--out`,
/// `--arrivals` and `--report`, and discards them.
[[nodiscard]] Result<Measured> run_measured(const std::string& name,
                                            const sim::ScenarioChoice& choice,
                                            bool has_output = false);

}  // namespace bezant::cli
