// SPDX-License-Identifier: Apache-2.0
#include "python/recorded_run.hpp"

#include <utility>

#include "core/version/version.hpp"
#include "sim/relay/relay_world.hpp"
#include "sim/results/wording.hpp"
#include "study/report/document/run_charts.hpp"
#include "study/report/relay_report.hpp"
#include "study/report/summary_json.hpp"
#include "study/report/tables/relay_tables.hpp"
#include "study/report/tables/run_tables.hpp"

namespace bezant::python {

namespace {

report::LineSink sink_of(report::Table& table) {
    return [&table](std::string_view line) { table.text += line; };
}

template <class Summary>
sim::Sentence verdict_of(const Result<Summary, sim::RunFailure>& summary) {
    if (!summary) return sim::sentence("{}: {}", summary.error().check, summary.error().detail);
    if (std::string error = sweep::result_of(summary).error; !error.empty()) return error;
    return summary->attack ? summary->attack->detail : sim::Sentence{};
}

class LedgerRun final : public RecordedRun {
public:
    LedgerRun(sim::LoadedScenario loaded, Records records)
        : loaded_(std::move(loaded)),
          records_(records),
          world_(loaded_.scenario, loaded_.topology.graph) {
        if (!records.tables) return;
        world_.keep_history();
        world_.add_observer(payments_);
        world_.add_observer(tables_.emplace(records.messages ? sink_of(arrivals_) : nullptr));
        if (!records.messages) tables_->ignore_messages();
    }

    [[nodiscard]] sim::World* world() override { return &world_; }
    [[nodiscard]] double progress() const override { return world_.progress(); }
    [[nodiscard]] std::vector<report::Table> tables() const override {
        if (!tables_) return {};
        auto all =
            tables_->tables(world_, {loaded_.scenario.participants, loaded_.topology.labels});
        if (records_.messages) all.push_back(arrivals_);
        return all;
    }
    void finish() override { summary_ = world_.run(); }

    [[nodiscard]] sweep::RunResult result() const override { return sweep::result_of(summary_); }
    [[nodiscard]] sim::Sentence verdict() const override { return verdict_of(summary_); }
    [[nodiscard]] std::string summary_json(double wall_seconds) const override {
        if (!summary_)
            return report::failure_json(summary_.error(), world_, program_version(), wall_seconds);
        return report::summary_json(*summary_, program_version(), wall_seconds,
                                    sim::warnings_of(loaded_));
    }
    [[nodiscard]] std::vector<report::Chart> charts() const override {
        if (!summary_ || !tables_) return {};
        return report::charts_of(world_, *summary_, payments_);
    }

private:
    sim::LoadedScenario loaded_;
    Records records_;
    report::Table arrivals_{"arrivals.csv", {}};
    std::optional<report::RunTables> tables_;
    report::PaymentCount payments_;
    sim::World world_;
    Result<sim::Summary, sim::RunFailure> summary_;
};

class RelayRun final : public RecordedRun {
public:
    RelayRun(sim::LoadedScenario loaded, Records records)
        : loaded_(std::move(loaded)),
          records_(records),
          world_(loaded_.scenario, loaded_.topology, loaded_.regions.value()) {
        if (records.messages) world_.watch(watcher_.emplace(sink_of(arrivals_)));
    }

    [[nodiscard]] sim::World* world() override { return nullptr; }
    [[nodiscard]] double progress() const override { return world_.progress(); }
    [[nodiscard]] std::vector<report::Table> tables() const override {
        if (!records_.tables) return {};
        auto all = report::tables_of(world_, world_.measured(loaded_.topology).graph,
                                     {loaded_.scenario.participants, loaded_.topology.labels});
        if (records_.messages) all.push_back(arrivals_);
        return all;
    }
    void finish() override { summary_ = world_.run(); }

    [[nodiscard]] sweep::RunResult result() const override { return sweep::result_of(summary_); }
    [[nodiscard]] sim::Sentence verdict() const override { return verdict_of(summary_); }
    [[nodiscard]] std::string summary_json(double wall_seconds) const override {
        if (!summary_)
            return report::relay_failure_json(summary_.error(), world_, program_version(),
                                              wall_seconds);
        return report::relay_summary_json(*summary_, program_version(), wall_seconds,
                                          sim::warnings_of(loaded_));
    }
    [[nodiscard]] std::vector<report::Chart> charts() const override {
        if (!summary_ || !records_.tables) return {};
        return report::charts_of(world_, *summary_);
    }

private:
    sim::LoadedScenario loaded_;
    Records records_;
    report::Table arrivals_{"arrivals.csv", {}};
    std::optional<report::RelayArrivals> watcher_;
    sim::RelayWorld world_;
    Result<sim::RelaySummary, sim::RunFailure> summary_;
};

}  // namespace

std::unique_ptr<RecordedRun> make_run(sim::LoadedScenario loaded, Records records) {
    if (loaded.scenario.model == sim::Model::relay)
        return std::make_unique<RelayRun>(std::move(loaded), records);
    return std::make_unique<LedgerRun>(std::move(loaded), records);
}

}  // namespace bezant::python
