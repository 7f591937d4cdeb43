// SPDX-License-Identifier: Apache-2.0
#include "cli/simulate/relay_simulation.hpp"

#include <fmt/format.h>

#include <chrono>
#include <filesystem>
#include <iostream>

#include "cli/common/command.hpp"
#include "cli/common/run_opening.hpp"
#include "cli/common/terminal.hpp"
#include "cli/simulate/progress_line.hpp"
#include "core/text/csv.hpp"
#include "core/version/version.hpp"
#include "sim/relay/relay_world.hpp"
#include "study/report/document/run_charts.hpp"
#include "study/report/network_file.hpp"
#include "study/report/people.hpp"
#include "study/report/relay_report.hpp"
#include "system/files.hpp"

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

/// The blocks of the run as CSV, one line each, in the order in which they were found.
std::string blocks_csv(const sim::RelayWorld& world) {
    const auto blocks = world.engine().blocks();
    std::vector<bool> on_main_chain(blocks.size());
    for (const sim::RelayBlockIndex block : world.main_chain()) on_main_chain[block] = true;
    std::string text = csv_line_of("block", "parent", "height", "miner", "found_us", "half_us",
                                   "nine_tenths_us", "main_chain");
    for (std::size_t i = 1; i < blocks.size(); ++i) {
        const sim::RelayBlock& block = blocks[i];
        text += csv_line_of(i, block.parent, block.height, block.miner, block.found_us,
                            block.half_us, block.nine_tenths_us, on_main_chain[i] ? 1 : 0);
    }
    return text;
}

Result<void> write_output(const std::filesystem::path& folder, const sim::RelayWorld& world,
                          const sim::Topology& topology, const std::string& json) {
    std::error_code error;
    std::filesystem::create_directories(folder, error);
    if (error) {
        return unexpected(environment_error(
            fmt::format("cannot make the folder {}: {}", folder.string(), error.message())));
    }
    if (auto done = system::write_file(folder / "blocks.csv", as_bytes(blocks_csv(world))); !done)
        return done;
    const std::string network =
        report::network_file(world.network().measured(topology, world.scenario()));
    if (auto done = system::write_file(folder / "network.graphml", as_bytes(network)); !done)
        return done;
    return system::write_file(folder / "summary.json", as_bytes(json + "\n"));
}

ExitCode failed(const sim::RunFailure& failure) {
    std::cout.flush();
    print_error(fmt::format("the run failed its check '{}' {}", failure.check, failure.detail),
                "raise network.hashes_per_block to slow down mining, or virtual_time_max");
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
    const auto summary = run(world);
    const double wall = std::chrono::duration<double>(Clock::now() - started).count();
    const std::string json =
        summary ? report::relay_summary_json(*summary, program_version(), wall,
                                             sim::warnings_of(loaded))
                : report::relay_failure_json(summary.error(), world, program_version(), wall);
    if (!options.out.empty()) {
        if (const auto done = write_output(options.out, world, loaded.topology, json); !done) {
            print_error(done.error().what, "choose another folder with --out");
            return ExitCode::environment;
        }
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
    if (!options.out.empty())
        std::cout << fmt::format("  written to {}: blocks.csv, network.graphml, summary.json\n",
                                 options.out);
    if (!options.figures.report.empty())
        std::cout << fmt::format("  report written to {}\n", options.figures.report);
    std::cout.flush();
    return ExitCode::good;
}

}  // namespace bezant::cli
