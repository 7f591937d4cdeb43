// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "sim/world.hpp"
#include "web/run_loader.hpp"
#include "web/sweep_measures.hpp"

namespace bezant::web {

/// Runs a choice with the seeds from 1 on, in small steps, and keeps only what it measures. After a
/// run with an attack it runs the control. Proof of work is sampled, which gives the same
/// statistics in less time.
class SeedSweep {
public:
    SeedSweep(Choice choice, Loader loader);

    /// Simulates a few events. Returns false after the last seed. Large or long runs get fewer
    /// seeds than the choice names, but at least ten.
    bool advance();

    /// What is measured so far.
    [[nodiscard]] page::Sweep results() const;

private:
    [[nodiscard]] bool is_over() const;
    void begin_world(std::uint32_t seed, std::optional<Height> control);
    void end_world();
    void end_seed(bool has_failed);
    void count_warnings(const sim::Summary& summary, const report::Roster& people);

    /// A sentence that some runs have, as the first of them has it.
    struct Repeated {
        std::uint32_t runs = 0;
        std::string first{};

        void add(const std::string& text) {
            if (runs++ == 0) first = text;
        }
    };

    Choice choice_;  ///< its last setting is the seed
    Loader loader_;
    std::optional<sim::World> world_;   ///< a run, and then its control
    std::optional<RunMeasures> shown_;  ///< of the run, while its control runs
    std::vector<std::string> labels_;   ///< of the participants of `world_`
    SweepMeasures measures_;
    std::map<sim::DeviationKind, Repeated> deviations_;
    Repeated no_theory_;
    std::uint32_t seeds_ = 0;   ///< that are done
    std::uint32_t failed_ = 0;  ///< those of them that gave no result
    std::uint64_t events_ = 0;
    std::uint64_t blocks_ = 0;
};

}  // namespace bezant::web
