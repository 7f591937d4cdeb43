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
#include "core/text/shell_word.hpp"
#include "lab/viewed_run.hpp"
#include "system/os/machine.hpp"

namespace bezant::cli {

namespace {

Briefing lab_briefing(lab::Stage stage, const LabOptions& options) {
    Briefing briefing{std::to_string(std::to_underlying(stage)),
                      fmt::to_string(options.timeout_seconds.value_or(answer_seconds_default)),
                      options.is_verbose ? "verbose" : ""};
    briefing.insert(briefing.end(), options.command.begin(), options.command.end());
    return briefing;
}

web::Loader lab_loader(const Briefing& briefing) {
    return lab::loader_of(static_cast<lab::Stage>(std::stoi(briefing.at(0))),
                          launcher_of({.command = {briefing.begin() + 3, briefing.end()},
                                       .answer_seconds = std::stod(briefing.at(1)),
                                       .is_verbose = !briefing.at(2).empty()}));
}

/// One run of the command.
class LabTest {
public:
    explicit LabTest(LabOptions options) : options_(std::move(options)) {}

    ExitCode run() {
        say(fmt::format("Testing {} with seed {}\n", harmless_command(options_.command),
                        options_.seed));
        for (const lab::Stage stage : options_.stages) results_.stages.push_back({.stage = stage});
        for (TestedStage& tested : results_.stages) {
            if (!is_stopped()) test(tested);
            say_stage(tested);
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

    [[nodiscard]] double seconds_so_far() const {
        return std::chrono::duration<double>{std::chrono::steady_clock::now() - start_}.count();
    }

    [[nodiscard]] bool is_out_of_time() const {
        return options_.time_limit_seconds && seconds_so_far() > *options_.time_limit_seconds;
    }

    lab::Launcher launcher() {
        return launcher_of(
            {.command = options_.command,
             .answer_seconds = options_.timeout_seconds.value_or(answer_seconds_default),
             .is_verbose = options_.is_verbose,
             // On Windows most languages write CRLF by themselves, so it deserves no note.
             .on_crlf = [this] { results_.has_seen_crlf = own_shell != Shell::windows; },
             .is_out_of_time = [this] { return is_out_of_time(); }});
    }

    /// Writes the graders' files as they would be if the test ended now, so that a test which is
    /// killed keeps what was earned. A pipe or a device can take only the final results.
    void save_so_far(TestedStage& tested, const lab::StageResult& so_far) {
        if (tested.status != TestedStage::Status::not_run &&
            so_far.score() == tested.result.score())
            return;
        tested.status = TestedStage::Status::failed;
        tested.result = so_far;
        if (!so_far.failure) tested.result.failure.emplace().mistake = lab::out_of_time();
        // The final results report a file that cannot be written.
        if (is_rewritable(options_.gradescope_file))
            std::ignore = write_plain_file(options_.gradescope_file,
                                           as_bytes(results_for_gradescope(options_, results_)));
        if (is_rewritable(options_.junit_file))
            std::ignore = write_plain_file(options_.junit_file,
                                           as_bytes(results_as_junit(options_, results_)));
    }

    void show_progress(std::string_view line) const {
        if (!options_.is_verbose && errors_go_to_terminal()) fmt::print(stderr, "{:<60}\r", line);
    }

    void test(TestedStage& tested) {
        const double start = seconds_so_far();
        const auto goes_on = [&](const lab::StageResult& so_far) {
            save_so_far(tested, so_far);
            show_progress(progress_line(tested.stage, so_far));
            return !is_out_of_time();
        };
        auto result = lab::run_stage(tested.stage, options_.seed, launcher(),
                                     {.runs_all_cases = options_.keeps_going, .goes_on = goes_on});
        show_progress({});
        tested.seconds = seconds_so_far() - start;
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
    }

    void say(std::string_view text) const {
        if (options_.is_json) return;
        fmt::print("{}", text);
        std::fflush(stdout);
    }

    void say_stage(const TestedStage& tested) const {
        say(stage_line(style_, options_, tested));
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

    [[nodiscard]] Result<void> view() const {
        const lab::Stage stage = *std::ranges::find_if(options_.stages, lab::is_simulated);
        RunOrder order{
            .command = {system::utf8_of(system::own_program()), "lab", "test", "--view-worker"},
            .briefing = lab_briefing(stage, options_)};
        return serve_page(std::make_unique<SimulationSite>(lab::choice_of(stage, options_.seed),
                                                           std::move(order)),
                          options_.view, web::choice_bytes_max);
    }

    LabOptions options_;
    report::TextStyle style_ = output_style(options_.colour);
    LabResults results_;
    std::chrono::steady_clock::time_point start_ = std::chrono::steady_clock::now();
};

}  // namespace

Command add_lab_test(CLI::App& parent) {
    CLI::App* app = parent.add_subcommand("test", "Test your node, stage by stage");
    const auto options = std::make_shared<LabOptions>();
    add_lab_test_flags(*app, *options);
    const CLI::Option* const worker = app->add_flag("--view-worker")->group("");  // hidden
    app->footer(
        fmt::format("The lab is no sandbox: the command runs with your rights.\n"
                    "Example: bezant lab test --stage 1-3 -- {} mynode/node.py",
                    system::python_command()));
    return {app, [options, worker] {
                if (worker->count() > 0) work_on_run(lab_loader);
                auto checked = checked_lab_options(*options);
                if (!checked) return print_failure(checked.error());
                return LabTest{*std::move(checked)}.run();
            }};
}

}  // namespace bezant::cli
