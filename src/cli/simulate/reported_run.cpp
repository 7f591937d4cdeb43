// SPDX-License-Identifier: Apache-2.0
#include "cli/simulate/reported_run.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "cli/common/participants_file.hpp"
#include "cli/common/run_opening.hpp"
#include "cli/common/signature_workers.hpp"
#include "cli/simulate/run_progress.hpp"
#include "core/base/error.hpp"
#include "core/base/hex.hpp"
#include "core/base/result.hpp"
#include "core/crypto/hash.hpp"
#include "core/text/shell_word.hpp"
#include "core/text/toml_reader.hpp"
#include "core/version/version.hpp"
#include "sim/scenario/exercise/participant_lookup.hpp"
#include "sim/scenario/exercise/saved_scenario.hpp"
#include "sim/scenario/scenario_source.hpp"
#include "sim/workload/keys.hpp"
#include "study/report/blocks/introduction.hpp"
#include "study/report/document/run_charts.hpp"
#include "study/report/event_log.hpp"
#include "study/report/final_report.hpp"
#include "study/report/models/model_run.hpp"
#include "study/report/network_file.hpp"
#include "study/report/run_ledger.hpp"
#include "study/report/run_source.hpp"
#include "study/report/story/story.hpp"
#include "study/report/tables/table_rows.hpp"
#include "study/report/text_style.hpp"
#include "study/report/wrapped_text.hpp"
#include "system/files.hpp"

namespace bezant::cli {

namespace {

std::string with_first_line(std::string_view text) {
    const Hash256 hash = sha256(as_bytes(text));
    return fmt::format(
        "# Saved by Bezant ({}), which never replaces it once you have edited it.\n{}",
        to_hex(hash.view().first(4)), text);
}

bool may_replace(const std::filesystem::path& path) {
    std::error_code ignored;
    if (!is_regular_file(path, ignored)) return true;
    const auto bytes = system::read_named_file(path.string(), 2 * toml_bytes_max);
    if (!bytes) return false;
    const std::string old{bytes->begin(), bytes->end()};
    return old.empty() || old == with_first_line(old.substr(old.find('\n') + 1));
}

/// Writes the scenario of a run as one file (sim::saved_scenario). Its first line has a hash of the
/// rest. A file at this path is replaced only if that hash still fits it, so no edit is ever lost.
Result<void> save_scenario(const sim::LoadedScenario& loaded, const std::filesystem::path& path) {
    const auto text = sim::saved_scenario(loaded);
    if (!text) return unexpected(text.error());
    if (!may_replace(path))
        return unexpected(
            usage_error(fmt::format("{} is your own file, so it is not replaced", path.string()),
                        "choose another name, or remove it"));
    return system::write_file(path, as_bytes(with_first_line(*text)));
}

/// The folder into which a run writes its results.
class RunOutput {
public:
    /// Creates the folder if it does not exist.
    [[nodiscard]] static Result<RunOutput> open(const std::filesystem::path& folder);

    /// Opens a file that grows while the run goes on. `finish` reports later errors.
    [[nodiscard]] Result<report::LineSink> open_file(const std::string& name);
    /// Adds a file that the caller has written to the listing.
    void add_name(std::string name) { names_.push_back(std::move(name)); }

    /// Closes these files, and writes the others.
    [[nodiscard]] Result<void> finish(const std::vector<report::Table>& files);
    /// Says which files were written, and besides them this one, unless it is empty.
    [[nodiscard]] std::string listing(const report::TextStyle& style,
                                      std::string_view also = {}) const;

private:
    explicit RunOutput(std::filesystem::path folder) : folder_(std::move(folder)) {}

    std::filesystem::path folder_;
    std::map<std::string, std::ofstream> growing_;
    std::vector<std::string> names_;
};

Result<RunOutput> RunOutput::open(const std::filesystem::path& folder) {
    std::error_code error;
    std::filesystem::create_directories(folder, error);
    if (error) {
        return unexpected(environment_error(
            fmt::format("cannot make the folder {}: {}", folder.string(), error.message()),
            "choose another folder for --out"));
    }
    // Not every run writes these, and an earlier run's must not pass for this one's.
    if (exists(folder / "summary.json", error)) {
        for (const char* name : {"arrivals.csv", "events.jsonl", "ledger.bzt", "messages.csv",
                                 "participants.json", "payments.csv", "votes.csv"})
            std::filesystem::remove(folder / name, error);
    }
    return RunOutput{folder};
}

Result<report::LineSink> RunOutput::open_file(const std::string& name) {
    std::ofstream& file = growing_[name];
    file.open(folder_ / name, std::ios::binary | std::ios::trunc);
    if (!file) {
        return unexpected(
            environment_error(fmt::format("cannot write to the folder {}", folder_.string()),
                              "choose a folder that you can write, on a disk that has room"));
    }
    return report::LineSink{[&file](std::string_view line) { file << line; }};
}

Result<void> RunOutput::finish(const std::vector<report::Table>& files) {
    for (auto& [name, file] : growing_) {
        file.close();
        if (!file)
            return unexpected(
                environment_error(fmt::format("cannot write {}", (folder_ / name).string()),
                                  "choose a folder that you can write, on a disk that has room"));
        names_.push_back(name);
    }
    for (const auto& [name, text] : files) {
        if (auto done = system::write_file(folder_ / name, as_bytes(text)); !done) return done;
        names_.push_back(name);
    }
    return {};
}

std::string RunOutput::listing(const report::TextStyle& style, std::string_view also) const {
    std::vector<std::string> names = names_;
    if (!also.empty()) names.emplace_back(also);
    std::ranges::sort(names);
    return fmt::format("  written to {}:\n", folder_.string()) +
           report::wrapped(style, "    ", fmt::format("{}", fmt::join(names, ", ")));
}

/// In a story and under an attack, the mined blocks are only the background, and so are brief.
report::ReportChoice choice_for(const sim::Scenario& scenario, std::span<const std::string> labels,
                                report::ReportChoice choice) {
    if (choice.detail == report::Detail::full) return choice;
    choice.is_story = report::is_story(scenario, labels);
    const bool is_attacked = scenario.attack.kind != sim::AttackKind::none;
    if (choice.is_story || (is_attacked && scenario.network.signers == 0 &&
                            scenario.network.proof_of_work == ProofOfWork::searched))
        choice.detail = report::Detail::brief;
    return choice;
}

/// Returns the command that the user types to simulate. The script `run` names itself.
std::string simulate_command() {
    const char* command = std::getenv("BEZANT_SIMULATE_COMMAND");
    return command != nullptr ? command : "bezant simulate";
}

class ReportedRun {
public:
    ReportedRun(const sim::LoadedScenario& loaded, const ReportOptions& options)
        : options_(options),
          style_(output_style(options.colour)),
          loaded_(loaded),
          verifier_(make_signature_workers()) {}

    ExitCode run() {
        auto chart_names = report::run_chart_names();
        if (loaded_.scenario.network.signers > 0)
            std::erase_if(chart_names, [](std::string_view name) {
                return name == "intervals" || name == "revenue";
            });
        if (auto good = check_figures(options_.figures, chart_names); !good)
            return print_failure(good.error());
        if (!options_.save.empty()) {
            if (auto saved = save_scenario(loaded_, options_.save); !saved)
                return print_failure(saved.error());
        }
        if (auto made = make_run(); !made) return cannot_write(made.error());
        if (!options_.json) introduce();
        std::cout.flush();
        announce_long_search(run_->scenario());
        const report::RunOutcome outcome = run_->finish([&] { progress_.update(*run_); });
        const double seconds = progress_.end();

        const std::string json =
            run_->summary_json(program_version(), seconds, sim::warnings_of(loaded_));
        if (auto done = write_files(json); !done) return cannot_write(done.error());
        if (!outcome.failure && !options_.figures.is_empty()) {
            if (auto done = write_figures(); !done) return print_failure(done.error());
        }
        options_.json ? fmt::print("{}\n", json) : print(outcome, seconds);
        for (const sim::Deviation& each : outcome.deviations)
            print_warning(names().named(each.warning));
        if (const auto& failure = outcome.failure) {
            print_error(fmt::format("the run failed its check '{}' {}", failure->check,
                                    names().named(failure->detail)),
                        failure->advice.empty()
                            ? fmt::format("the same command with --seed {} fails in the same way",
                                          failure->seed)
                            : failure->advice);
        }
        return outcome.error.empty() ? ExitCode::good : ExitCode::check_failed;
    }

private:
    Result<void> make_run() {
        const bool writes = !options_.out.empty();
        report::RunOptions wanted{.tables = writes,
                                  .messages = writes,
                                  .charts = !options_.figures.is_empty(),
                                  .signatures = verifier_.get()};
        if (writes) {
            auto opened = RunOutput::open(options_.out);
            if (!opened) return unexpected{opened.error()};
            output_.emplace(*std::move(opened));
            save_beside_results();
            const auto arrivals =
                options_.arrivals ? output_->open_file("arrivals.csv") : report::LineSink{};
            if (!arrivals) return unexpected{arrivals.error()};
            wanted.arrivals = *arrivals;
        }
        run_ = report::make_run(loaded_, wanted);
        return run_->world() != nullptr ? observe(*run_->world()) : Result<void>{};
    }

    /// The run goes on if its scenario cannot be saved.
    void save_beside_results() {
        const std::filesystem::path path = std::filesystem::path{options_.out} / "scenario.toml";
        const auto saved = save_scenario(loaded_, path);
        if (saved) return output_->add_name("scenario.toml");
        std::error_code ignored;
        if (!equivalent(path, options_.choice.scenario, ignored))
            print_warning(saved.error().message());
    }

    /// Only full nodes have events and rounds.
    Result<void> observe(sim::World& world) {
        people_.emplace(world, loaded_.topology.labels);
        choice_ = choice_for(world.scenario(), loaded_.topology.labels, options_.report);
        world.add_observer(progress_);
        if (!options_.json && (world.scenario().workload.kind == sim::WorkloadKind::rounds ||
                               choice_.detail == report::Detail::full)) {
            world.keep_history();
            world.add_observer(rounds_.emplace(std::cout, style_, *people_, choice_));
        }
        if (!output_) return {};
        const auto events = output_->open_file("events.jsonl");
        if (!events) return unexpected{events.error()};
        world.add_observer(event_log_.emplace(*events));
        return {};
    }

    [[nodiscard]] report::Roster names() const {
        return {loaded_.scenario.participants, loaded_.topology.labels};
    }

    [[nodiscard]] report::IdentityOf identities() const {
        return [keys = sim::Keys{loaded_.scenario.seed}](sim::ParticipantId who) {
            const PublicKey key = keys.of_participant(who).public_key();
            return report::Identity{.key = key, .owners = {public_key_hash(key)}};
        };
    }

    [[nodiscard]] bool has_own_description() const {
        return !loaded_.scenario.description.empty() && loaded_.scenario.name != "classroom";
    }

    [[nodiscard]] bool are_all_running() const {
        for (sim::ParticipantId who = 0; who < loaded_.scenario.participants; ++who)
            if (!people_->world().tip_of(who)) return false;
        return true;
    }

    void introduce() const {
        if (!people_)
            return print_opening(
                style_, loaded_, loaded_.topology.graph,
                sim::labels_of(loaded_.scenario.participants, loaded_.topology.labels));
        const sim::Graph& graph = run_->world()->graph();
        print_opening(style_, loaded_, graph, people_->all_numbered(),
                      choice_.is_story && !has_own_description()
                          ? report::question_of(loaded_.scenario)
                          : "");
        report::print_introduction(std::cout, style_, *people_, graph, identities(), choice_);
    }

    Result<void> write_files(const std::string& summary) {
        if (!output_) return {};
        std::vector<report::Table> all = run_->tables();
        if (people_) {
            const Bytes ledger = report::ledger_file_of(*run_->world());
            all.push_back({"ledger.bzt", {ledger.begin(), ledger.end()}});
        }
        all.push_back({"network.graphml", report::network_file(run_->network())});
        all.push_back({"summary.json", summary + "\n"});
        if (auto done = output_->finish(all); !done || !people_) return done;
        return write_participants(options_.out, *people_, identities());
    }

    Result<void> write_figures() {
        const auto charts = run_->charts();
        if (auto done = write_plots(options_.figures, charts); !done) return done;
        return write_report(
            options_.figures,
            run_->document(charts, report::source_of(options_.choice, loaded_, program_version())));
    }

    /// Prints the attack also after a failure, which it may explain.
    void print(const report::RunOutcome& outcome, double seconds) {
        if (!outcome.failure) {
            if (choice_.is_story && outcome.error.empty() && are_all_running()) {
                end_story();
            } else {
                run_->print(std::cout, style_, choice_.detail);
                std::cout << fmt::format("  took {:.2f} s\n", seconds);
            }
            if (output_) std::cout << output_->listing(style_, people_ ? "participants.json" : "");
            if (!options_.save.empty()) {
                std::cout << report::wrapped(
                    style_, "  ",
                    fmt::format("The scenario is saved. Edit {0}, and run: {1} {0}",
                                shell_word(options_.save), simulate_command()));
            }
            if (!options_.figures.report.empty())
                std::cout << fmt::format("  report written to {}\n", options_.figures.report);
        }
        if (outcome.attack)
            report::print_attack(std::cout, style_, names(), loaded_.scenario.attack.attacker,
                                 *outcome.attack);
        std::cout.flush();
    }

    void end_story() {
        const sim::World& world = *run_->world();
        const std::string& file = options_.choice.scenario;
        report::print_ending(
            std::cout, style_, *people_, *run_->ledger_summary(),
            report::can_tell_cheats(world.scenario()) ? report::try_cheats(world)
                                                      : report::Cheats{},
            simulate_command() +
                (file == sim::ScenarioChoice{}.scenario ? "" : " " + shell_word(file)));
        if (output_ || !options_.save.empty() || !options_.figures.report.empty())
            std::cout << '\n';
    }

    static ExitCode cannot_write(const Error& error) {
        print_error(error.what, "choose another folder with --out");
        return ExitCode::environment;
    }

    const ReportOptions& options_;
    report::TextStyle style_;
    report::ReportChoice choice_;
    const sim::LoadedScenario& loaded_;
    std::unique_ptr<system::SignaturePool> verifier_;
    std::optional<RunOutput> output_;
    ProgressLine progress_;
    std::unique_ptr<report::ModelRun> run_;
    std::optional<report::People> people_;  ///< if the participants are full nodes
    std::optional<report::RoundReport> rounds_;
    std::optional<report::EventLog> event_log_;
};

}  // namespace

ExitCode run_and_report(const sim::LoadedScenario& loaded, const ReportOptions& options) {
    return ReportedRun{loaded, options}.run();
}

}  // namespace bezant::cli
