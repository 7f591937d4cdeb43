// SPDX-License-Identifier: Apache-2.0
// `bezant bench`: measures the speed of verification, mining and simulations, and how well
// simulations agree with theory.
#include <fmt/format.h>

#include <array>
#include <span>

#include "cli/bench/bench_commands.hpp"
#include "core/text/json.hpp"

namespace bezant::cli {

namespace {

ExitCode run_speed_bench(const SpeedBench& bench, bool is_json) {
    const Figures figures = bench.measure(!is_json);
    if (!figures) return print_failure(figures.error());
    if (is_json) fmt::print("{}\n", json_text(*figures));
    if (!is_json) fmt::print("\n{}", bench.legend);
    return ExitCode::good;
}

/// Prints the table of each benchmark below its command, or one object with all their lists.
ExitCode run_speed_benches(std::span<const SpeedBench> benches, bool is_json) {
    boost::json::object all;
    for (const SpeedBench& bench : benches) {
        const std::string& name = bench.app->get_name();
        if (!is_json) fmt::print("{}bezant bench {}\n", all.empty() ? "" : "\n", name);
        Figures figures = bench.measure(!is_json);
        if (!figures) return print_failure(figures.error());
        if (!is_json) fmt::print("\n{}", bench.legend);
        all[name] = *std::move(figures);
    }
    if (is_json) fmt::print("{}\n", json_text(all));
    return ExitCode::good;
}

}  // namespace

Command add_bench(CLI::App& program) {
    CLI::App* app = program.add_subcommand(
        "bench", "Measure the simulator's speed and accuracy, mining, and verification");
    app->require_subcommand(0, 1);
    app->footer(
        "Without a subcommand it runs signatures, mine, sim and growth, which takes about a "
        "minute.\n"
        "Example: bezant bench sim --only relay-600");
    const auto is_json = std::make_shared<bool>(false);
    const std::array speeds{add_bench_signatures(*app), add_bench_mine(*app), add_bench_sim(*app),
                            add_bench_growth(*app)};
    const Command fidelity = add_bench_fidelity(*app, is_json);
    app->add_flag("--json", *is_json, "Print only the results, as JSON");
    for (CLI::App* each : app->get_subcommands({}))
        each->add_flag("--json", *is_json, "Print only the results, as a JSON list");
    return {app, [speeds, fidelity, is_json] {
                if (fidelity.app->parsed()) return fidelity.run();
                for (const SpeedBench& bench : speeds)
                    if (bench.app->parsed()) return run_speed_bench(bench, *is_json);
                return run_speed_benches(speeds, *is_json);
            }};
}

}  // namespace bezant::cli
