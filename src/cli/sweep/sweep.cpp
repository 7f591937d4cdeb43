// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <iostream>
#include <memory>

#include "cli/common/command.hpp"
#include "cli/common/failure.hpp"
#include "cli/common/fitted_text.hpp"
#include "cli/common/flag_values.hpp"
#include "cli/common/memory.hpp"
#include "cli/common/scenario_flags.hpp"
#include "cli/common/status_line.hpp"
#include "cli/common/terminal.hpp"
#include "cli/sweep/sweep_figures.hpp"
#include "cli/sweep/sweep_source.hpp"
#include "core/text/shell_word.hpp"
#include "core/version/version.hpp"
#include "study/report/wrapped_text.hpp"
#include "study/sweep/missing_measures.hpp"
#include "study/sweep/parallel.hpp"
#include "study/sweep/results/result_text.hpp"
#include "study/sweep/results/stored_results.hpp"
#include "study/sweep/several_processes.hpp"
#include "study/sweep/sweep.hpp"
#include "system/program_path.hpp"

namespace bezant::cli {

namespace {

using Port = std::unique_ptr<sweep::MessagePort>;

struct SweepOptions {
    SweepChoice choice;
    std::string out;
    std::string show;  ///< a folder with results; if set, nothing is run
    SweepFigures figures;
    unsigned threads = 0;  ///< 0: one per processor
    bool json = false;
    bool list = false;
    Colour colour = Colour::automatic;
};

void print_plans(const report::TextStyle& style) {
    fmt::print("Plans: bezant sweep NAME\n");
    for (const auto& [name, description] : built_in_plans())
        fmt::print("{}", report::wrapped(style, fmt::format("  {:<22} ", name), description));
}

/// Shows the progress of a sweep on standard error.
class SweepProgress {
public:
    explicit SweepProgress(bool on_terminal) : line_(on_terminal) {}

    void show(const sweep::Progress& progress) {
        if (progress.runs == progress.runs_total) return line_.clear();
        if (!line_.is_due()) return;
        const double rate = static_cast<double>(progress.runs_here) / line_.seconds();
        const auto left = static_cast<double>(progress.runs_total - progress.runs);
        line_.show(fmt::format(
            "{:3.0f} %  {} of {} runs, {:.3g} a second, {:.0f} s left",
            100.0 * static_cast<double>(progress.runs) / static_cast<double>(progress.runs_total),
            progress.runs, progress.runs_total, rate, left / rate));
    }

private:
    StatusLine line_;
};

/// Connects with the other processes of this sweep. Null if this is the only one.
Result<Port> connect_to_processes() {
    if (!sweep::is_started_by_mpirun()) return Port{};
    const auto program = system::program_path();
    if (!program) return unexpected(program.error());
    auto port = sweep::open_message_port(*program);
    if (port) return *std::move(port);
    if (sweep::may_be_only_process()) return Port{};
    return unexpected(
        environment_error(fmt::format("cannot run in several processes: {}", port.error().what),
                          "install libopenmpi-dev and build again, or start one process"));
}

std::string folder_of(const SweepOptions& options) {
    if (!options.out.empty()) return options.out;
    return plan_name(options.choice.source()) + ".sweep";
}

/// Says where the results are, and whose they are.
std::string closing_line(const SweepOptions& options, const sweep::SweepResult& result) {
    if (!options.show.empty())
        return fmt::format("read from {}: runs of Bezant {}", options.show, result.version);
    return fmt::format("written to {}: results.sqlite, runs.csv, cells.csv, differences.csv",
                       folder_of(options));
}

/// Writes the figures and prints the results. A measure that no run has is an error only of a
/// sweep that was run.
ExitCode present(const SweepOptions& options, const sweep::Plan& plan,
                 const sweep::SweepResult& result, const sweep::SweepSource& source) {
    const auto measured = sweep::check_measures(result.results);
    if (!measured && !options.show.empty()) print_warning(measured.error().what);
    for (const std::string& warning : sweep::measure_warnings(plan, result.results))
        print_warning(warning);
    const auto outcome = options.show.empty() ? measured : Result<void>{};
    const std::string location = options.show.empty() ? folder_of(options) : options.show;
    if (auto done = options.figures.write({plan, result, source}, location); !done)
        return print_failure(outcome ? done.error() : outcome.error());
    if (options.json) {
        fmt::print("{}\n", sweep::result_json(plan, result));
    } else {
        fmt::print(
            "{}\n{}\n",
            sweep::result_text(output_style(options.colour), plan, result, shell_word(location)),
            closing_line(options, result));
        if (!options.figures.files.report.empty())
            fmt::print("report written to {}\n", options.figures.files.report);
    }
    for (const std::string& warning : sweep::deviation_warnings(plan, result.results.remarks))
        print_warning(warning);
    const ExitCode code = exit_code_of(outcome);
    if (result.results.failed.empty()) return code;
    const auto& first = result.results.failed.front();
    print_error(fmt::format("{} failed; the first: cell {}, seed {}: {}",
                            report::counted(result.results.failed.size(), "run", "runs"),
                            first.job.cell, first.seed, first.error),
                "the results do not include failed runs");
    return ExitCode::check_failed;
}

/// What all processes but the first do: they run jobs for it and print nothing.
ExitCode assist_first(sweep::MessagePort& port, const Result<sweep::Task>& task) {
    if (task) {
        sweep::help_first_process(*task, port);
    } else {
        sweep::decline_to_help(port, task.error().message());
    }
    return ExitCode::good;
}

ExitCode show_sweep(const SweepOptions& options) {
    const auto stored = sweep::read_results(options.show, options.choice.changes.measures);
    if (!stored) return print_failure(stored.error());
    if (auto good = options.figures.check(stored->plan); !good) return print_failure(good.error());
    return present(options, stored->plan, stored->result, stored->source);
}

ExitCode run_sweep(const SweepOptions& options) {
    if (options.list) {
        print_plans(output_style(options.colour));
        return ExitCode::good;
    }
    if (!options.show.empty()) return show_sweep(options);
    use_memory_freely();
    const auto port = connect_to_processes();
    if (!port) return print_failure(port.error());
    SweepProgress progress{errors_go_to_terminal()};
    auto task = load_sweep(options.choice);
    if (task) {
        task->folder = folder_of(options);
        task->version = program_version();
        task->threads = options.threads == 0 ? sweep::default_threads() : options.threads;
        task->report = [&](const sweep::Progress& state) { progress.show(state); };
        task->warn = [](const std::string& warning) { print_warning(warning); };
    }
    if (*port && (*port)->rank() > 0) return assist_first(**port, task);
    if (!task) {
        if (*port) sweep::dismiss_helpers(**port);
        return print_failure(task.error());
    }
    if (auto good = options.figures.check(task->plan); !good) {
        if (*port) sweep::dismiss_helpers(**port);
        return print_failure(good.error());
    }
    const auto result = sweep::carry_out(*task, port->get());
    if (!result) return print_failure(result.error());
    if (result->version != task->version) {
        print_warning(
            fmt::format("nothing was run: {} holds the finished runs of Bezant {}, and this is {}; "
                        "for new runs, choose another folder with --out",
                        task->folder, result->version, task->version));
    }
    if (result->runs_reused > 0) {
        say_aside(fmt::format("bezant: {} in the folder already\n",
                              report::counted(result->runs_reused, "run was", "runs were")));
    }
    return present(options, task->plan, *result, task->source);
}

}  // namespace

Command add_sweep(CLI::App& program) {
    CLI::App* app = program.add_subcommand(
        "sweep", "Simulate a scenario many times, with different settings and seeds");
    const auto options = std::make_shared<SweepOptions>();
    const auto option = [&](const char* name, auto& value, const char* type, const char* meaning) {
        return app->add_option(name, value, meaning)->option_text(type);
    };
    option("plan", options->choice.file, "NAME|FILE",
           "A plan or a scenario: a built-in one, or a TOML file (default: the plan latency; with "
           "--grid, the scenario classroom)");
    option("--grid", options->choice.changes.grid, "KEY=VALUES",
           "Run each of these values of a key, with commas between them; may be repeated for all "
           "combinations")
        ->allow_extra_args(false);
    option("--measure", options->choice.changes.measures, "NAME",
           "Print and tabulate only this measure, such as finality.p50_seconds; may be repeated")
        ->delimiter(',')
        ->allow_extra_args(false);
    option("--threads", options->threads, "NUMBER",
           "Number of runs at the same time (default: one per processor)")
        ->check(allow_whole_number(1, 1'024));
    option("--out", options->out, "FOLDER",
           "Write the results to this directory (default: NAME.sweep, after the plan)")
        ->check(allow_name_of("folder"));
    add_text_flag(
        *app, "--seeds", options->choice.changes.seeds, "NUMBER",
        "Number of runs, each with its own seed, for each combination of settings (default: as "
        "in the plan, or 10)");
    option("--set", options->choice.changes.settings, "KEY=VALUE",
           "Set any key of the scenario for all runs; may be repeated")
        ->allow_extra_args(false);
    option("--show", options->show, "FOLDER",
           "Run nothing: print, report or plot the results that any version has written to this "
           "directory")
        ->check(allow_name_of("folder"))
        ->excludes("plan", "--threads", "--out", "--seeds", "--set", "--grid");
    options->figures.add_flags(*app);
    app->add_flag("--json", options->json, "Print only the results, as JSON");
    app->add_flag("--list", options->list, "List the built-in plans");
    add_colour_flag(*app, options->colour);
    app->footer(
        "The output directory keeps all runs, so a repeated sweep does only the missing ones. "
        "Under mpirun it uses several machines.\n"
        "Example: bezant sweep selfish --grid attack.hash_share=0.2,0.3,0.4 --seeds 20");
    return {app, [options] { return run_sweep(*options); }};
}

}  // namespace bezant::cli
