// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/random.hpp"
#include "core/base/result.hpp"
#include "sim/deviations/census.hpp"
#include "sim/deviations/wishes.hpp"
#include "sim/faults/run_failure.hpp"
#include "sim/relay/relay_engine.hpp"
#include "sim/relay/relay_network.hpp"
#include "sim/relay/relay_strategists.hpp"
#include "sim/relay/relay_summary.hpp"
#include "sim/scenario.hpp"
#include "sim/topology/region_model.hpp"
#include "sim/topology/topology.hpp"

namespace bezant::sim {

/// A world in which participants only find and relay blocks. The seed determines the whole run.
///
/// Blocks are found as in an ideal search: all miners together find them at the moments of a
/// Poisson process. Each block belongs to a miner with the probability of its share of the hash
/// rate, and is built on the tip that this miner has then.
class RelayWorld {
public:
    /// The topology comes from `resolved_network`. It must be connected and have as many nodes as
    /// the scenario has participants. The same scenario and network give the same run.
    RelayWorld(const Scenario& scenario, const Topology& topology);

    /// Sets the observer, which must outlive the run.
    void watch(RelayObserver& observer) { engine_.watch(observer); }

    /// Runs until the scenario's number of blocks is on the best chain, or its duration is over,
    /// and then until all honest participants have the same tip. Fails ("no_convergence") if that
    /// takes longer than the scenario's virtual_time_max, or if blocks are found much faster than
    /// they spread.
    [[nodiscard]] Result<RelaySummary, RunFailure> run();

    // `run` in single steps

    /// Whether the scenario's blocks have been found, its time is over, or the run has failed.
    [[nodiscard]] bool is_over() const;
    /// Goes on until the next block is found. May fail, and then the run is over.
    void find_next();
    /// Lets all participants receive all blocks, breaks a tie by further ones, and returns the
    /// results.
    [[nodiscard]] Result<RelaySummary, RunFailure> finish();

    [[nodiscard]] const Scenario& scenario() const { return scenario_; }
    [[nodiscard]] const RelayNetwork& network() const { return network_; }
    [[nodiscard]] const RelayEngine& engine() const { return engine_; }
    /// The share of the scenario's blocks or time that is done, from 0 to 1.
    [[nodiscard]] double progress() const;
    /// The best chain without the genesis block, the first block first.
    [[nodiscard]] std::vector<RelayBlockIndex> main_chain() const;

    /// The figures of that chain.
    [[nodiscard]] ChainFigures chain_figures() const;

private:
    RelayWorld(const Scenario& scenario, RelayNetwork network);

    /// Finds the next block, unless it would come after this moment.
    void find_before(std::uint64_t end_us);
    /// The tip of all honest participants; nothing if they have different ones.
    [[nodiscard]] std::optional<RelayBlockIndex> common_tip() const;
    [[nodiscard]] RelayBlockIndex main_tip() const { return common_tip().value_or(engine_.best()); }
    [[nodiscard]] AttackOutcome attack_outcome(const RelaySummary& summary) const;
    void fail(const std::string& why, const std::string& advice);
    [[nodiscard]] Duration mean_interval() const;
    [[nodiscard]] std::uint32_t block_bytes() const;
    /// Interpolates between the values for the first and the last block by the run's progress.
    [[nodiscard]] std::uint64_t interpolated(std::uint64_t first, std::uint64_t last) const;
    [[nodiscard]] ParticipantId draw_miner();
    /// The mean time between the blocks found so far, in seconds.
    [[nodiscard]] double interval_s() const;
    [[nodiscard]] RelaySummary summarise() const;

    Wishes wishes_;
    Scenario scenario_;
    Census census_;
    RelayNetwork network_;
    RelayEngine engine_;
    Random time_random_;
    Random miner_random_;
    Duration first_interval_;
    std::vector<std::uint64_t> rates_so_far_;  ///< sums of hash rates up to each participant's
    std::optional<RelayStrategists> strategists_;
    std::optional<RunFailure> failure_;
};

}  // namespace bezant::sim
