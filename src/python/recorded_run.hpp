// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/scenario/scenario_source.hpp"
#include "sim/world.hpp"
#include "study/report/document/chart.hpp"
#include "study/report/tables/table_rows.hpp"
#include "study/sweep/run.hpp"

namespace bezant::python {

/// What a run records in addition to its summary.
struct Records {
    bool tables = false;    ///< and charts
    bool messages = false;  ///< the tables of messages and of arrivals
};

/// A run of either model, with its results.
class RecordedRun {
public:
    RecordedRun() = default;
    RecordedRun(const RecordedRun&) = delete;
    RecordedRun& operator=(const RecordedRun&) = delete;
    virtual ~RecordedRun() = default;

    /// Null if participants only relay blocks.
    [[nodiscard]] virtual sim::World* world() = 0;
    [[nodiscard]] virtual double progress() const = 0;
    [[nodiscard]] virtual std::vector<report::Table> tables() const = 0;
    /// Runs to the end. The functions below may be called only after it.
    virtual void finish() = 0;

    [[nodiscard]] virtual sweep::RunResult result() const = 0;
    /// Says why the run has failed, or else how its attack has ended; empty without one.
    [[nodiscard]] virtual sim::Sentence verdict() const = 0;
    [[nodiscard]] virtual std::string summary_json(double wall_seconds) const = 0;
    [[nodiscard]] virtual std::vector<report::Chart> charts() const = 0;
};

[[nodiscard]] std::unique_ptr<RecordedRun> make_run(sim::LoadedScenario loaded, Records records);

}  // namespace bezant::python
