// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "study/sweep/estimate.hpp"
#include "study/sweep/plan.hpp"

namespace bezant::sweep {

/// Decides which run is next, and when a cell has enough runs. The same runs count in whatever
/// order they end, because a cell is judged by its runs in the order of their seeds: a run is
/// considered only when all before it have ended.
class Schedule {
public:
    /// The plan must outlive the schedule.
    explicit Schedule(const Plan& plan);

    /// The measure that decides when a cell ends early, if the run has it.
    struct WatchedValue {
        report::MeasureLaw::Kind law{};
        MeasuredValue value;
    };
    using Watched = std::optional<WatchedValue>;

    /// The next run, in the order of cells and seeds. Returns nothing if all runs that may be
    /// needed have been given out. Runs that may turn out to be unnecessary, because their cell may
    /// end early, are given out only when there are no others.
    [[nodiscard]] std::optional<Job> next();

    /// What a finished run changes in its cell.
    struct Effect {
        bool counts = true;  ///< false if the run comes after the cell's last one
        /// Set if the cell has ended early: only this number of its runs count.
        std::optional<std::uint32_t> closed_at;
    };
    /// Takes in a run that has ended, now or in an earlier start of the sweep.
    Effect finish(Job job, const Watched& watched);

    /// The number of runs of this cell, as far as is known now.
    [[nodiscard]] std::uint32_t limit(std::uint32_t cell) const { return cells_[cell].limit; }
    [[nodiscard]] std::uint64_t done() const { return done_; }    ///< finished runs that count
    [[nodiscard]] std::uint64_t total() const { return total_; }  ///< maximum number of runs
    [[nodiscard]] bool is_complete() const { return done_ == total_; }

private:
    struct CellState {
        std::uint32_t limit = 0;
        std::uint32_t given_out = 0;
        std::uint32_t judged = 0;
        std::vector<bool> is_done;
        std::map<std::uint32_t, Watched> waiting;  ///< finished, but an earlier one is not
        std::optional<Estimator> estimator;
    };

    [[nodiscard]] std::optional<Job> give_out(std::uint32_t cell, bool only_certain);
    void judge(CellState& cell);
    void close(CellState& cell, std::uint32_t limit);

    const Plan& plan_;
    std::vector<CellState> cells_;
    std::uint32_t first_open_ = 0;  ///< all runs of the cells before it are given out
    std::uint64_t done_ = 0;
    std::uint64_t total_ = 0;
};

}  // namespace bezant::sweep
