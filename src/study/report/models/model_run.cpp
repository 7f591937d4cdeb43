// SPDX-License-Identifier: Apache-2.0
#include "study/report/models/model_run.hpp"

#include "sim/attacks/make_attack.hpp"
#include "sim/links/measured_graph.hpp"
#include "sim/relay/relay_world.hpp"
#include "sim/results/wording.hpp"
#include "study/report/document/run_charts.hpp"
#include "study/report/final_report.hpp"
#include "study/report/relay_report.hpp"
#include "study/report/summary_json.hpp"
#include "study/report/tables/relay_tables.hpp"
#include "study/report/tables/run_tables.hpp"

namespace bezant::report {

namespace {

template <class Summary>
RunOutcome outcome_of(const Result<Summary, sim::RunFailure>& summary) {
    if (summary)
        return {.attack = summary->attack,
                .digest = summary->digest,
                .deviations = summary->deviations};
    const sim::RunFailure& failure = summary.error();
    return {failure, sim::sentence("{}: {}", failure.check, failure.detail), failure.attack};
}

class LedgerRun final : public ModelRun {
public:
    LedgerRun(const sim::Scenario& scenario, const sim::Topology& topology,
              const RunOptions& options)
        : topology_(topology),
          world_(scenario, topology.graph, sim::make_attack(scenario.attack), options.signatures) {
        if (options.charts) world_.add_observer(payments_.emplace());
        if (!options.tables) return;
        world_.keep_history();
        world_.add_observer(tables_.emplace(options.arrivals));
        if (!options.messages) tables_->ignore_messages();
    }

    sim::World* world() override { return &world_; }
    RunTables* run_tables() override { return tables_ ? &*tables_ : nullptr; }
    RunProgress progress() const override {
        return {world_.progress(), world_.elapsed(), world_.events(), world_.hashes_tried()};
    }
    const sim::Scenario& scenario() const override { return world_.scenario(); }
    sim::Topology network() const override {
        const sim::Scenario& scenario = world_.scenario();
        sim::Topology drawn = topology_;
        // Where participants find each other, links come and go.
        drawn.graph = scenario.discovery.on
                          ? world_.graph()
                          : sim::measured_graph(world_.graph(), scenario.link, scenario.seed);
        return drawn;
    }
    std::vector<Table> tables() const override {
        return tables_ ? tables_->tables(world_, people()) : std::vector<Table>{};
    }
    RunOutcome finish(const std::function<void()>& now_and_then) override {
        // Most steps cost less than reading a clock, but a fast miner's search takes long.
        const sim::Scenario& run = world_.scenario();
        const bool are_steps_long =
            run.network.proof_of_work == ProofOfWork::searched && run.mining.hash_rate > 100'000;
        const std::uint32_t skipped = are_steps_long ? 0 : 4'095;
        for (std::uint32_t steps = 1; world_.step(); ++steps)
            if ((steps & skipped) == 0 && now_and_then) now_and_then();
        summary_ = world_.finish();
        RunOutcome outcome = outcome_of(summary_);
        if (summary_ && summary_->agreement.tips != 1 && !summary_->agreement.is_halted) {
            outcome.error =
                fmt::format("agreement: {} different best blocks", summary_->agreement.tips);
        } else if (summary_ && !summary_->ledger.balanced) {
            outcome.error = "supply: issued, balances and coins are not equal";
        }
        return outcome;
    }

    std::string summary_json(std::string_view version, double wall_seconds,
                             const std::vector<std::string>& warnings) const override {
        return summary_ ? report::summary_json(*summary_, version, wall_seconds, warnings)
                        : failure_json(summary_.error(), world_, version, wall_seconds);
    }
    std::vector<Chart> charts() const override {
        return summary_ && payments_ ? charts_of(world_, *summary_, *payments_)
                                     : std::vector<Chart>{};
    }
    std::vector<Measure> measures() const override { return measures_of(*summary_); }
    std::string document(std::span<const Chart> charts, const RunSource& source) const override {
        return run_document(*summary_, people(), charts, source);
    }
    void print(std::ostream& out, const TextStyle& style, Detail detail) const override {
        print_final_report(out, style, people(), world_, *summary_, detail);
    }
    const sim::Summary* ledger_summary() const override { return &*summary_; }

private:
    People people() const { return {world_, topology_.labels}; }

    const sim::Topology& topology_;
    std::optional<RunTables> tables_;
    std::optional<PaymentCount> payments_;
    sim::World world_;
    Result<sim::Summary, sim::RunFailure> summary_;
};

class RelayRun final : public ModelRun {
public:
    RelayRun(const sim::Scenario& scenario, const sim::Topology& topology,
             const RunOptions& options)
        : topology_(topology), options_(options), world_(scenario, topology) {
        if (options.arrivals) world_.watch(arrivals_.emplace(options.arrivals));
    }

    sim::World* world() override { return nullptr; }
    RunTables* run_tables() override { return nullptr; }
    RunProgress progress() const override {
        return {world_.progress(), Duration{static_cast<std::int64_t>(world_.engine().now_us())},
                world_.engine().events()};
    }
    const sim::Scenario& scenario() const override { return world_.scenario(); }
    sim::Topology network() const override {
        sim::Topology drawn = topology_;
        drawn.graph =
            sim::measured_graph(drawn.graph, world_.scenario().link, world_.scenario().seed);
        return drawn;
    }
    std::vector<Table> tables() const override {
        if (!options_.tables) return {};
        return tables_of(world_, topology_.graph, {topology_.graph.node_count(), topology_.labels});
    }
    RunOutcome finish(const std::function<void()>& now_and_then) override {
        while (!world_.is_over()) {
            world_.find_next();
            if (now_and_then) now_and_then();
        }
        summary_ = world_.finish();
        return outcome_of(summary_);
    }

    std::string summary_json(std::string_view version, double wall_seconds,
                             const std::vector<std::string>& warnings) const override {
        return summary_ ? report::summary_json(*summary_, version, wall_seconds, warnings)
                        : failure_json(summary_.error(), world_, version, wall_seconds);
    }
    std::vector<Chart> charts() const override {
        return summary_ && options_.charts ? charts_of(world_, *summary_) : std::vector<Chart>{};
    }
    std::vector<Measure> measures() const override { return measures_of(*summary_); }
    std::string document(std::span<const Chart> charts, const RunSource& source) const override {
        return run_document(*summary_, {topology_.graph.node_count(), topology_.labels}, charts,
                            source);
    }
    const sim::Summary* ledger_summary() const override { return nullptr; }
    void print(std::ostream& out, const TextStyle& style, Detail /*detail*/) const override {
        print_relay_report(out, style, *summary_);
    }

private:
    const sim::Topology& topology_;
    RunOptions options_;
    std::optional<RelayArrivals> arrivals_;
    sim::RelayWorld world_;
    Result<sim::RelaySummary, sim::RunFailure> summary_;
};

}  // namespace

std::unique_ptr<ModelRun> make_run(const sim::Scenario& scenario, const sim::Topology& topology,

                                   const RunOptions& options) {
    if (scenario.model == sim::Model::relay)
        return std::make_unique<RelayRun>(scenario, topology, options);
    return std::make_unique<LedgerRun>(scenario, topology, options);
}

}  // namespace bezant::report
