// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <chrono>
#include <iostream>
#include <memory>
#include <optional>

#include "cli/common/command.hpp"
#include "cli/common/flag_values.hpp"
#include "cli/common/memory.hpp"
#include "cli/common/participants_file.hpp"
#include "cli/common/run_figures.hpp"
#include "cli/common/run_opening.hpp"
#include "cli/common/scenario_flags.hpp"
#include "cli/common/signature_workers.hpp"
#include "cli/common/terminal.hpp"
#include "cli/simulate/progress_line.hpp"
#include "cli/simulate/relay_simulation.hpp"
#include "cli/simulate/run_output.hpp"
#include "cli/simulate/simulation_view.hpp"
#include "core/version/version.hpp"
#include "sim/attacks/make_attack.hpp"
#include "sim/links/measured_graph.hpp"
#include "sim/scenario/scenario_source.hpp"
#include "sim/scenario_file.hpp"
#include "sim/topology/topology_spec.hpp"
#include "sim/workload/keys.hpp"
#include "study/report/blocks/introduction.hpp"
#include "study/report/document/run_charts.hpp"
#include "study/report/document/run_document.hpp"
#include "study/report/event_log.hpp"
#include "study/report/final_report.hpp"
#include "study/report/network_file.hpp"
#include "study/report/people.hpp"
#include "study/report/round_report.hpp"
#include "study/report/run_ledger.hpp"
#include "study/report/run_source.hpp"
#include "study/report/summary_json.hpp"
#include "study/report/tables/run_tables.hpp"
#include "study/report/wrapped_text.hpp"
#include "system/files.hpp"

namespace bezant::cli {

namespace {

struct Options {
    sim::ScenarioChoice choice;
    std::string out;
    FigureChoice figures;
    ViewOptions view;
    report::ReportChoice report;
    bool json = false;
    bool arrivals = false;
    bool list = false;
    bool keys = false;
    Colour colour = Colour::automatic;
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
    fmt::print("\nAttacks: --attack NAME\n");
    for (const auto& help : sim::attack_help()) row(help.name, help.meaning);
}

void print_keys() {
    for (const sim::ScenarioKey& key : sim::scenario_keys()) {
        fmt::print("{} = {}\n    {}. {}\n", key.path, key.default_text, key.type, key.meaning);
    }
}

/// Runs one simulation and reports it.
class Simulation {
public:
    Simulation(const Options& options, sim::LoadedScenario loaded)
        : options_(options),
          style_(output_style(options.colour)),
          loaded_(std::move(loaded)),
          verifier_(make_signature_workers()),
          world_(loaded_.scenario, loaded_.topology.graph,
                 sim::make_attack(loaded_.scenario.attack), verifier_.get()),
          people_(world_, loaded_.topology.labels),
          progress_(
              [this] {
                  return ProgressLine::Progress{.share = world_.progress(),
                                                .elapsed = world_.elapsed(),
                                                .events = world_.events()};
              },
              errors_go_to_terminal()) {}

    ExitCode run() {
        if (auto opened = open_output(); !opened) return failed(opened.error());
        const auto chart_names = report::run_chart_names();
        if (auto good = check_figures(options_.figures, chart_names); !good)
            return print_failure(good.error());
        add_observers();
        if (!options_.json) introduce();
        std::cout.flush();
        const auto started = std::chrono::steady_clock::now();
        const auto summary = world_.run();
        const std::chrono::duration<double> wall = std::chrono::steady_clock::now() - started;
        const std::string json =
            summary
                ? report::summary_json(*summary, program_version(), wall.count(),
                                       sim::warnings_of(loaded_))
                : report::failure_json(summary.error(), world_, program_version(), wall.count());
        if (output_) {
            if (auto done = output_->finish(files(json)); !done) return failed(done.error());
            if (auto done = write_participants(options_.out, people_, identities()); !done)
                return failed(done.error());
        }
        if (summary && payments_) {
            if (auto done = write_figures(*summary); !done) return print_failure(done.error());
        }
        if (options_.json) fmt::print("{}\n", json);
        if (!summary) return failed(summary.error());
        if (!options_.json) print(*summary, wall.count());
        const bool good = summary->agreement.tips == 1 && summary->ledger.balanced;
        return good ? ExitCode::good : ExitCode::check_failed;
    }

private:
    Result<void> open_output() {
        if (options_.out.empty()) return {};
        auto opened = RunOutput::open(options_.out);
        if (!opened) return unexpected(opened.error());
        output_.emplace(*std::move(opened));
        const auto events = output_->open_file("events.jsonl");
        if (!events) return unexpected(events.error());
        event_log_.emplace(*events);
        const auto arrivals =
            options_.arrivals ? output_->open_file("arrivals.csv") : report::LineSink{};
        if (!arrivals) return unexpected(arrivals.error());
        world_.add_observer(tables_.emplace(*arrivals));
        return {};
    }

    /// The tables, the best chain, the network with the latencies that it drew, and the summary.
    [[nodiscard]] std::vector<report::Table> files(const std::string& summary) const {
        std::vector<report::Table> all = tables_->tables(world_, people_);
        const Bytes ledger = report::ledger_file_of(world_);
        all.push_back({"ledger.bzt", {ledger.begin(), ledger.end()}});
        const sim::Scenario& scenario = world_.scenario();
        sim::Topology network = loaded_.topology;
        // Where participants find each other, links come and go.
        network.graph = scenario.discovery.on
                            ? world_.graph()
                            : sim::measured_graph(world_.graph(), scenario.link, scenario.seed);
        all.push_back({"network.graphml", report::network_file(network)});
        all.push_back({"summary.json", summary + "\n"});
        return all;
    }

    [[nodiscard]] report::IdentityOf identities() const {
        return [keys = sim::Keys{loaded_.scenario.seed}](sim::ParticipantId who) {
            const PublicKey key = keys.of_participant(who).public_key();
            return report::Identity{.key = key, .owners = {public_key_hash(key)}};
        };
    }

    void introduce() const {
        print_opening(style_, loaded_, people_.all_numbered());
        report::print_introduction(std::cout, style_, people_, world_.graph(), identities(),
                                   options_.report);
    }

    void add_observers() {
        world_.add_observer(progress_);
        if (event_log_) world_.add_observer(*event_log_);
        if (output_) world_.keep_history();
        if (!options_.figures.is_empty()) world_.add_observer(payments_.emplace());
        if (options_.json || loaded_.scenario.workload.kind != sim::WorkloadKind::rounds) return;
        rounds_.emplace(std::cout, style_, people_, options_.report);
        world_.add_observer(*rounds_);
    }

    void print(const sim::Summary& summary, double wall_seconds) {
        report::print_final_report(std::cout, style_, people_, world_, summary);
        std::cout << fmt::format("  took {:.2f} s\n", wall_seconds);
        if (output_) std::cout << output_->listing(style_, "participants.json");
        if (!options_.figures.report.empty())
            std::cout << fmt::format("  report written to {}\n", options_.figures.report);
        if (summary.attack) print(*summary.attack);
        std::cout.flush();
    }

    void print(const sim::AttackOutcome& attack) const {
        report::print_attack(std::cout, style_, people_, loaded_.scenario.attack.attacker, attack);
    }

    Result<void> write_figures(const sim::Summary& summary) {
        const auto charts = report::charts_of(world_, summary, *payments_);
        if (auto done = write_plots(options_.figures, charts); !done) return done;
        return write_report(
            options_.figures,
            report::run_document(summary, people_, charts,
                                 report::source_of(options_.choice, loaded_, program_version())));
    }

    static ExitCode failed(const Error& error) {
        print_error(error.what, "choose another folder with --out");
        return ExitCode::environment;
    }

    /// Prints the report of the attack too, because it may explain the failure.
    ExitCode failed(const sim::RunFailure& failure) {
        if (failure.attack && !options_.json) print(*failure.attack);
        std::cout.flush();
        print_error(fmt::format("the run failed its check '{}' {}", failure.check,
                                people_.named(failure.detail)),
                    fmt::format("repeat the run with --seed {}", failure.seed));
        return ExitCode::check_failed;
    }

    const Options& options_;
    report::TextStyle style_;
    sim::LoadedScenario loaded_;
    std::unique_ptr<system::SignaturePool> verifier_;
    sim::World world_;
    report::People people_;
    ProgressLine progress_;
    std::optional<report::RoundReport> rounds_;
    std::optional<RunOutput> output_;
    std::optional<report::EventLog> event_log_;
    std::optional<report::RunTables> tables_;
    std::optional<report::PaymentCount> payments_;  ///< where charts are wanted
};

/// Warns if a scenario has nothing, or only a part, of what --verbose shows.
void warn_of_idle_verbose(const sim::Scenario& scenario) {
    if (scenario.model == sim::Model::relay) {
        print_warning(
            "--verbose changes nothing: with model = \"relay\" there are no keys and no hashes");
    } else if (scenario.workload.kind != sim::WorkloadKind::rounds) {
        print_warning(
            "--verbose shows blocks only in rounds, and this workload has none; 'bezant show' "
            "reads the ledger that --pow real and --out write");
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
    if (options.view.on) return exit_code_of(view_simulation(options.choice, options.view));
    use_memory_freely();
    auto loaded = sim::load_scenario(options.choice, {.files = system::read_file});
    if (!loaded) return print_failure(loaded.error());
    for (const std::string& warning : sim::warnings_of(*loaded)) print_warning(warning);
    if (options.report.detail == report::Detail::full) warn_of_idle_verbose(loaded->scenario);
    if (loaded->scenario.model == sim::Model::relay) {
        return simulate_relay(
            *loaded, {.out = options.out,
                      .arrivals = options.arrivals,
                      .figures = options.figures,
                      .source = report::source_of(options.choice, *loaded, program_version()),
                      .json = options.json,
                      .style = output_style(options.colour)});
    }
    return Simulation{options, *std::move(loaded)}.run();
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
                                    "Write the ledger, the events, the summary and tables of "
                                    "blocks, payments and participants to this folder")
                                 ->check(allow_name_of("folder"));
    app.add_flag(
           "--arrivals", options.arrivals,
           "Also write when and from which peer each participant first got each block and payment")
        ->needs(out);
    add_figure_flags(app, options.figures);
    add_view_flags(app, options.view);
    app.add_flag("--json", options.json, "Print only the summary, as JSON");
    add_verbose_flag(app, options.report.detail);
    app.add_flag("--list", options.list, "List the built-in scenarios, networks and attacks");
    app.add_flag("--keys", options.keys, "List the keys of a scenario with types and defaults");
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
