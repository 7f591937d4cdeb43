// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>
#include <iosfwd>
#include <memory>

#include "sim/scenario/scenario_source.hpp"
#include "sim/world.hpp"
#include "study/report/blocks/block_text.hpp"
#include "study/report/document/run_document.hpp"
#include "study/report/measures.hpp"
#include "study/report/tables/table_rows.hpp"
#include "study/report/wrapped_text.hpp"

namespace bezant::report {

/// What a run records in addition to its summary.
struct RunOptions {
    bool tables = false;
    bool messages = false;  ///< the table of messages, too
    bool charts = false;
    std::function<void(std::string_view)>
        arrivals{};                           ///< gets the lines of that table; needs `tables`
    SignatureVerifier* signatures = nullptr;  ///< as for sim::World
};

struct RunProgress {
    double share = 0;  ///< of the run that is done, from 0 to 1
    Duration elapsed;  ///< virtual time
    std::uint64_t events = 0;
    std::uint64_t hashes = 0;  ///< that miners have really tried
};

/// How a run has ended.
struct RunOutcome {
    std::optional<sim::RunFailure> failure{};  ///< if it has no summary
    /// That failure, or what is wrong with the participants or the ledger at the end; else empty.
    sim::Sentence error{};
    std::optional<sim::AttackOutcome> attack{};
    std::string digest{};
    std::vector<sim::Deviation> deviations{};
};

class RunTables;

/// A run of either model: of full nodes, or of participants that only relay blocks.
class ModelRun {
public:
    ModelRun() = default;
    ModelRun(const ModelRun&) = delete;
    ModelRun& operator=(const ModelRun&) = delete;
    virtual ~ModelRun() = default;

    /// Returns the world of full nodes; null in the other model.
    [[nodiscard]] virtual sim::World* world() = 0;
    /// Returns what makes that world's tables; null in the other model, and in a run without
    /// tables.
    [[nodiscard]] virtual RunTables* run_tables() = 0;
    [[nodiscard]] virtual RunProgress progress() const = 0;
    /// Returns the scenario as it runs, with what its attack has changed.
    [[nodiscard]] virtual const sim::Scenario& scenario() const = 0;
    /// Returns the network with the latencies that the run drew.
    [[nodiscard]] virtual sim::Topology network() const = 0;
    [[nodiscard]] virtual std::vector<Table> tables() const = 0;
    /// Runs to the end, and calls `now_and_then`, which may be empty, between its steps.
    virtual RunOutcome finish(const std::function<void()>& now_and_then) = 0;

    // After `finish`
    [[nodiscard]] virtual std::string summary_json(
        std::string_view version, double wall_seconds,
        const std::vector<std::string>& warnings) const = 0;
    [[nodiscard]] virtual std::vector<Chart> charts() const = 0;

    // After a `finish` without a failure
    [[nodiscard]] virtual std::vector<Measure> measures() const = 0;
    [[nodiscard]] virtual std::string document(std::span<const Chart> charts,
                                               const RunSource& source) const = 0;
    virtual void print(std::ostream& out, const TextStyle& style, Detail detail) const = 0;
    /// Returns the summary of full nodes; null in the other model.
    [[nodiscard]] virtual const sim::Summary* ledger_summary() const = 0;
};

/// Makes the run of a scenario's model. The first three arguments must outlive it.
[[nodiscard]] std::unique_ptr<ModelRun> make_run(const sim::Scenario& scenario,
                                                 const sim::Topology& topology,
                                                 const RunOptions& options = {});

[[nodiscard]] inline std::unique_ptr<ModelRun> make_run(const sim::LoadedScenario& loaded,
                                                        const RunOptions& options = {}) {
    return make_run(loaded.scenario, loaded.topology, options);
}

}  // namespace bezant::report
