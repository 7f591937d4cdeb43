// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <memory>
#include <optional>

#include "cli/common/command.hpp"
#include "cli/common/flag_values.hpp"
#include "cli/common/memory.hpp"
#include "cli/common/run_figures.hpp"
#include "cli/common/scenario_flags.hpp"
#include "cli/common/terminal.hpp"
#include "cli/simulate/reported_run.hpp"
#include "cli/simulate/simulation_view.hpp"
#include "sim/attacks/make_attack.hpp"
#include "sim/scenario/scenario_source.hpp"
#include "sim/scenario_file.hpp"
#include "sim/topology/topology_spec.hpp"
#include "study/report/measure_table.hpp"
#include "study/report/round_report.hpp"
#include "study/report/wrapped_text.hpp"
#include "system/files.hpp"

namespace bezant::cli {

namespace {

struct Options : ReportOptions {
    ViewOptions view;
    bool is_view_worker = false;
    bool list = false;
    bool keys = false;
    bool measures = false;
};

void print_list(const report::TextStyle& style) {
    const auto row = [&](std::string_view name, std::string_view meaning) {
        fmt::print("{}", report::wrapped(style, fmt::format("  {:<22} ", name), meaning));
    };
    fmt::print("Scenarios: bezant simulate NAME\n");
    for (const sim::BuiltInFile& file : sim::built_in_files()) {
        if (!file.name.ends_with(".toml") || !file.text.contains("[workload]")) continue;
        const auto scenario = sim::scenario_from_toml(file.text, file.name);
        if (scenario) row(scenario->name, scenario->description);
    }
    fmt::print("\nNetworks: --topology NAME\n");
    for (const auto& help : sim::generator_help()) row(help.example, help.meaning);
    fmt::print("\nAttacks: bezant simulate NAME, or in any scenario --attack NAME\n");
    for (const auto& help : sim::attack_help()) row(help.name, help.meaning);
}

void print_keys() {
    for (const sim::ScenarioKey& key : sim::scenario_keys()) {
        fmt::print("{} = {}\n    {}. {}\n", key.path, key.default_text, key.type, key.meaning);
    }
}

/// Names the interval that a sweep gives the mean of such a measure (docs/sweeps.md, "Intervals").
std::string interval_of(const report::MeasureLaw& law) {
    using Kind = report::MeasureLaw::Kind;
    if (!law.whole.empty()) return fmt::format("Wilson over `{}`", law.whole);
    if (law.kind == Kind::truth) return "Wilson over runs";
    if (law.kind == Kind::share) return "Student or Wilson";
    if (law.kind == Kind::events) return "Poisson";
    return law.kind == Kind::tally ? "Student or Poisson" : "Student";
}

std::string_view unit_of(const report::MeasureRow& row) {
    if (row.law.kind == report::MeasureLaw::Kind::truth) return "true or false";
    if (row.unit == "%") return "share";
    return row.unit.empty() ? "number" : row.unit;
}

void print_measures() {
    for (const report::MeasureRow& row : report::measure_table()) {
        if (row.words.empty()) continue;
        fmt::print("{} ({}; interval: {})\n    {}.{}{}\n", row.name, unit_of(row),
                   interval_of(row.law), fmt::format(fmt::runtime(row.words), "*"),
                   row.note.empty() ? "" : " ", row.note);
    }
}

ExitCode simulate(const Options& options) {
    if (options.list) {
        print_list(output_style(options.colour));
        return ExitCode::good;
    }
    if (options.keys) {
        print_keys();
        return ExitCode::good;
    }
    if (options.measures) {
        print_measures();
        return ExitCode::good;
    }
    if (options.is_view_worker) return exit_code_of(work_for_view());
    if (options.view.on) return exit_code_of(view_simulation(options.choice, options.view));
    use_memory_freely();
    auto loaded = sim::load_scenario(options.choice, {.files = system::read_named_file});
    if (!loaded) return print_failure(loaded.error());
    for (const std::string& warning : sim::warnings_of(*loaded)) print_warning(warning);
    if (options.report.detail == report::Detail::full &&
        loaded->scenario.model == sim::Model::relay)
        print_warning(
            "--verbose changes nothing: with model = \"relay\" there are no keys and no hashes");
    return run_and_report(*loaded, options);
}

void add_flags(CLI::App& app, Options& options) {
    const auto option = [&](const char* name, auto& value, const char* type, const char* meaning) {
        return app.add_option(name, value, meaning)->option_text(type);
    };
    add_scenario_flags(app, options.choice);
    add_text_flag(
        app, "--pow", options.choice.proof_of_work, "KIND",
        "Proof of work: real (miners search for nonces) or sampled (the time of each block is "
        "drawn at random)");
    add_text_flag(app, "--attack", options.choice.attack, "NAME",
                  "Let one participant attack the others, for example by double-spend or forge");
    CLI::Option* const out = option("--out", options.out, "FOLDER",
                                    "Write the scenario, the ledger, the events, the summary and "
                                    "tables of blocks, payments and participants to this directory")
                                 ->check(allow_name_of("folder"));
    app.add_flag(
           "--arrivals", options.arrivals,
           "Also write when and from which peer each participant first got each block and payment")
        ->needs(out);
    add_figure_flags(app, options.figures);
    add_view_flags(app, options.view);
    option("--save", options.save, "FILE",
           "Write the scenario of this run, with its network, as one file to edit")
        ->check(allow_name_of("file"))
        ->excludes("--view");
    app.add_flag("--view-worker", options.is_view_worker)->group("");  // hidden
    app.add_flag("--json", options.json, "Print only the summary, as JSON");
    add_verbose_flag(app, options.report.detail);
    app.add_flag("--list", options.list, "List the built-in scenarios, networks and attacks");
    app.add_flag("--keys", options.keys, "List the keys of a scenario with types and defaults");
    app.add_flag("--measures", options.measures,
                 "List the measures of a run with units and meanings");
    add_colour_flag(app, options.colour);
}

}  // namespace

Command add_simulate(CLI::App& program) {
    CLI::App* app = program.add_subcommand(
        "simulate", "Simulate participants that pay, mine and agree on one ledger");
    const auto options = std::make_shared<Options>();
    add_flags(*app, *options);
    app->footer(
        "Without a flag, the scenario's own value applies.\n"
        "Example: bezant simulate --seed 7 --rounds 3");
    return {app, [app, options] {
                // This attack needs participants that find their peers themselves.
                if (options->choice.attack == "eclipse" && app->count("scenario") == 0)
                    options->choice.scenario = "eclipse";
                return simulate(*options);
            }};
}

}  // namespace bezant::cli
