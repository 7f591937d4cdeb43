// SPDX-License-Identifier: Apache-2.0
// `bezant lab test`: runs the stages against a student's program.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdio>
#include <functional>
#include <memory>
#include <utility>

#include "cli/lab/harmless_text.hpp"
#include "cli/lab/lab_commands.hpp"
#include "cli/lab/piped_program.hpp"
#include "cli/lab/plain_file.hpp"
#include "cli/lab/test_results.hpp"
#include "cli/view/simulation_site.hpp"
#include "cli/view/view_server.hpp"
#include "lab/viewed_run.hpp"

namespace bezant::cli {

namespace {

/// One run of the command.
class LabTest {
public:
    explicit LabTest(LabOptions options) : options_(std::move(options)) {}

    ExitCode run() {
        say(fmt::format("Testing {} with seed {}\n", harmless_command(options_.command),
                        options_.seed));
        for (const lab::Stage stage : options_.stages) {
            results_.stages.push_back(is_stopped() ? TestedStage{.stage = stage} : test(stage));
            say_stage(results_.stages.back());
        }
        say(closing_text(style_, options_, results_));
        if (options_.is_json) fmt::print("{}", results_as_json(options_, results_));
        const bool are_files_saved = save_files();
        if (results_.start_error) return print_failure(*results_.start_error);
        if (!are_files_saved) return ExitCode::environment;
        if (options_.view.on) {
            if (const auto shown = view(); !shown) return print_failure(shown.error());
        }
        return first_failure() != nullptr ? ExitCode::check_failed : ExitCode::good;
    }

private:
    [[nodiscard]] bool is_stopped() const {
        return results_.start_error || (!options_.keeps_going && first_failure() != nullptr);
    }

    [[nodiscard]] const lab::Failure* first_failure() const {
        for (const TestedStage& tested : results_.stages)
            if (tested.result.failure) return &*tested.result.failure;
        return nullptr;
    }

    [[nodiscard]] const Bytes* last_ledger() const {
        const Bytes* ledger = nullptr;
        for (const TestedStage& tested : results_.stages) {
            if (lab::is_simulated(tested.stage) && tested.status == TestedStage::Status::passed)
                ledger = &tested.result.ledger;
        }
        return ledger;
    }

    lab::Launcher launcher() {
        return launcher_of(
            {.command = options_.command,
             .answer_seconds = options_.timeout_seconds.value_or(answer_seconds_default),
             .is_verbose = options_.is_verbose,
             .on_crlf = [this] { results_.has_seen_crlf = true; }});
    }

    TestedStage test(lab::Stage stage) {
        const auto start = std::chrono::steady_clock::now();
        auto result = lab::run_stage(stage, options_.seed, launcher());
        const std::chrono::duration<double> took = std::chrono::steady_clock::now() - start;
        TestedStage tested{.stage = stage, .seconds = took.count()};
        if (result) {
            tested.result = *std::move(result);
        } else {
            results_.start_error = result.error();
            tested.result.failure = lab::Failure{};
            tested.result.failure->mistake = {.name = std::string{not_started_name},
                                              .what = "The lab " + result.error().message() + '.',
                                              .rule = result.error().advice};
        }
        tested.status =
            tested.result.failure ? TestedStage::Status::failed : TestedStage::Status::passed;
        return tested;
    }

    void say(std::string_view text) const {
        if (options_.is_json) return;
        fmt::print("{}", text);
        std::fflush(stdout);
    }

    void say_stage(const TestedStage& tested) const {
        say(stage_line(style_, tested));
        if (tested.result.failure && !results_.start_error)
            say(failure_text(style_, "      ", options_, tested) + '\n');
    }

    /// Writes the file if it is asked for. A failure is printed.
    static bool save(const std::string& file, ByteView bytes) {
        return file.empty() || exit_code_of(write_plain_file(file, bytes)) == ExitCode::good;
    }

    static bool skip(const std::string& file, std::string_view reason) {
        if (!file.empty()) print_warning(fmt::format("{} was not written: {}", file, reason));
        return true;
    }

    /// Writes as many of the files as it can, and returns whether none has failed.
    [[nodiscard]] bool save_files() const {
        const lab::Failure* failure = first_failure();
        const Bytes* ledger = last_ledger();
        const std::array are_saved{
            save(options_.gradescope_file, as_bytes(results_for_gradescope(options_, results_))),
            save(options_.junit_file, as_bytes(results_as_junit(options_, results_))),
            failure != nullptr ? save(options_.events_file, as_bytes(failure->events))
                               : skip(options_.events_file, "no stage has failed"),
            ledger != nullptr ? save(options_.ledger_file, *ledger)
                              : skip(options_.ledger_file, "neither stage 7 nor 8 has passed")};
        return std::ranges::all_of(are_saved, std::identity{});
    }

    Result<void> view() {
        const lab::Stage stage = *std::ranges::find_if(options_.stages, lab::is_simulated);
        return serve_page(std::make_unique<SimulationSite>(lab::choice_of(stage, options_.seed),
                                                           lab::loader_of(stage, launcher())),
                          options_.view, web::choice_bytes_max);
    }

    LabOptions options_;
    report::TextStyle style_ = output_style(options_.colour);
    LabResults results_;
};

}  // namespace

Command add_lab_test(CLI::App& parent) {
    CLI::App* app = parent.add_subcommand("test", "Test your node, stage by stage");
    const auto options = std::make_shared<LabOptions>();
    add_lab_test_flags(*app, *options);
    app->footer(
        "The lab is no sandbox: the command runs with your rights.\n"
        "Example: bezant lab test --stage 1-3 -- python3 mynode/node.py");
    return {app, [options] {
                auto checked = checked_lab_options(*options);
                if (!checked) return print_failure(checked.error());
                return LabTest{*std::move(checked)}.run();
            }};
}

}  // namespace bezant::cli
