// SPDX-License-Identifier: Apache-2.0
#include "cli/simulate/relay_simulation.hpp"

#include <fmt/format.h>

#include <chrono>
#include <iostream>

#include "cli/common/command.hpp"
#include "cli/common/run_opening.hpp"
#include "cli/common/terminal.hpp"
#include "cli/simulate/progress_line.hpp"
#include "cli/simulate/run_output.hpp"
#include "core/version/version.hpp"
#include "sim/relay/relay_world.hpp"
#include "study/report/document/run_charts.hpp"
#include "study/report/final_report.hpp"
#include "study/report/network_file.hpp"
#include "study/report/people.hpp"
#include "study/report/relay_report.hpp"
#include "study/report/tables/relay_tables.hpp"

namespace bezant::cli {

namespace {

using Clock = std::chrono::steady_clock;

Duration elapsed_in(const sim::RelayWorld& world) {
    return Duration{static_cast<std::int64_t>(world.engine().now_us())};
}

Result<sim::RelaySummary, sim::RunFailure> run(sim::RelayWorld& world) {
    ProgressLine progress{[&world] {
                              return ProgressLine::Progress{.share = world.progress(),
                                                            .elapsed = elapsed_in(world),
                                                            .events = world.engine().events()};
                          },
                          errors_go_to_terminal(), 1};
    while (!world.is_over()) {
        world.find_next();
        progress.step();
    }
    auto summary = world.finish();
    progress.clear();
    return summary;
}

std::vector<report::Table> files_of(const sim::RelayWorld& world, const sim::Topology& topology,
                                    const report::Roster& names, const std::string& summary) {
    const sim::Topology network = world.measured(topology);
    std::vector<report::Table> all = report::tables_of(world, network.graph, names);
    all.push_back({"network.graphml", report::network_file(network)});
    all.push_back({"summary.json", summary + "\n"});
    return all;
}

/// The folder of a run, and what writes to it while the run goes on.
struct RelayOutput {
    std::optional<RunOutput> folder;
    std::optional<report::RelayArrivals> arrivals;

    Result<void> open(const RelayOptions& options, sim::RelayWorld& world) {
        if (options.out.empty()) return {};
        auto opened = RunOutput::open(options.out);
        if (!opened) return unexpected(opened.error());
        folder.emplace(*std::move(opened));
        if (!options.arrivals) return {};
        const auto sink = folder->open_file("arrivals.csv");
        if (!sink) return unexpected(sink.error());
        world.watch(arrivals.emplace(*sink));
        return {};
    }
};

ExitCode cannot_write(const Error& error) {
    print_error(error.what, "choose another folder with --out");
    return ExitCode::environment;
}

ExitCode failed(const sim::RunFailure& failure) {
    std::cout.flush();
    print_error(fmt::format("the run failed its check '{}' {}", failure.check, failure.detail),
                failure.detail.contains("virtual_time_max")
                    ? "raise virtual_time_max"
                    : "raise network.hashes_per_block to slow down mining");
    return ExitCode::check_failed;
}

Result<void> write_figures(const RelayOptions& options, const sim::RelayWorld& world,
                           const sim::RelaySummary& summary) {
    if (options.figures.is_empty()) return {};
    const auto charts = report::charts_of(world, summary);
    if (auto done = write_plots(options.figures, charts); !done) return done;
    return write_report(options.figures, report::run_document(summary, charts, options.source));
}

}  // namespace

ExitCode simulate_relay(const sim::LoadedScenario& loaded, const RelayOptions& options) {
    if (!options.json) {
        print_opening(options.style, loaded,
                      report::labels_of(loaded.scenario.participants, loaded.topology.labels));
    }
    std::cout.flush();
    const auto chart_names = report::run_chart_names();
    if (auto good = check_figures(options.figures, chart_names); !good)
        return print_failure(good.error());
    const auto started = Clock::now();
    sim::RelayWorld world{loaded.scenario, loaded.topology, loaded.regions.value()};
    RelayOutput output;
    if (auto opened = output.open(options, world); !opened) return cannot_write(opened.error());
    const auto summary = run(world);
    const double wall = std::chrono::duration<double>(Clock::now() - started).count();
    const std::string json =
        summary ? report::relay_summary_json(*summary, program_version(), wall,
                                             sim::warnings_of(loaded))
                : report::relay_failure_json(summary.error(), world, program_version(), wall);
    const report::Roster names{loaded.scenario.participants, loaded.topology.labels};
    if (output.folder) {
        if (auto done = output.folder->finish(files_of(world, loaded.topology, names, json)); !done)
            return cannot_write(done.error());
    }
    if (summary) {
        if (auto done = write_figures(options, world, *summary); !done)
            return print_failure(done.error());
    }
    if (options.json) fmt::print("{}\n", json);
    if (!summary) return failed(summary.error());
    if (options.json) return ExitCode::good;
    report::print_relay_report(std::cout, options.style, *summary);
    std::cout << fmt::format("  took {:.2f} s\n", wall);
    if (output.folder) std::cout << output.folder->listing(options.style);
    if (!options.figures.report.empty())
        std::cout << fmt::format("  report written to {}\n", options.figures.report);
    if (summary->attack)
        report::print_attack(std::cout, options.style, names, loaded.scenario.attack.attacker,
                             *summary->attack);
    std::cout.flush();
    return ExitCode::good;
}

}  // namespace bezant::cli
