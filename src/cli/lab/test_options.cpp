// SPDX-License-Identifier: Apache-2.0
#include "cli/lab/test_options.hpp"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <charconv>
#include <filesystem>
#include <set>
#include <string_view>

#include "cli/common/bracketed_words.hpp"
#include "cli/common/failure.hpp"
#include "cli/common/flag_values.hpp"
#include "cli/common/scenario_flags.hpp"
#include "cli/lab/harmless_text.hpp"
#include "cli/lab/piped_program.hpp"
#include "cli/lab/plain_file.hpp"
#include "system/entropy.hpp"
#include "system/os/machine.hpp"

namespace bezant::cli {

namespace {

/// Returns the number of a stage, or 0 if the text is none.
std::size_t stage_number_in(std::string_view text) {
    std::size_t number = 0;
    const char* end = text.data() + text.size();
    const bool is_read = std::from_chars(text.data(), end, number).ptr == end;
    return is_read && number <= lab::stage_titles.size() ? number : 0;
}

/// Reads a list such as "1,3,5-6". Returns no stage if it is malformed.
std::vector<lab::Stage> stages_in(std::string_view list) {
    std::set<lab::Stage> stages;
    for (std::size_t start = 0; start <= list.size();) {
        const std::string_view part = list.substr(start, list.find(',', start) - start);
        const std::size_t hyphen = part.find('-');
        const std::size_t first = stage_number_in(part.substr(0, hyphen));
        const std::size_t last =
            hyphen == part.npos ? first : stage_number_in(part.substr(hyphen + 1));
        if (first == 0 || last < first) return {};
        for (std::size_t number = first; number <= last; ++number)
            stages.insert(static_cast<lab::Stage>(number));
        start += part.size() + 1;
    }
    return {stages.begin(), stages.end()};
}

void add_lab_run_flags(CLI::App& app, LabOptions& options) {
    app.add_option_function<std::string>(
           "--stage", [&options](const std::string& list) { options.stages = stages_in(list); },
           "Stages to test, such as 3, 1-4 or 1,3,5-6 (default: all)")
        ->option_text("LIST")
        ->check(allow(
            fmt::format("stages from 1 to {}, such as 3, 1-4 or 1,3,5-6", lab::stage_titles.size()),
            [](const std::string& list) { return !stages_in(list).empty(); }));
    app.add_option("--seed", options.seed,
                   "Random seed: the same seed gives the same cases (default: a new one)")
        ->option_text("NUMBER")
        ->check(allow_whole_number(0, INT64_MAX));
    app.add_flag("--keep-going", options.keeps_going,
                 "Go on after a failure, and score each stage by its rules");
    app.add_option("--timeout", options.timeout_seconds,
                   fmt::format("Time for each answer (default: {:g})", answer_seconds_default))
        ->option_text("SECONDS")
        ->check(allow_number(0.1, 86'400));
    app.add_option("--time-limit", options.time_limit_seconds,
                   "Time for the whole test; what was earned until then counts (default: none)")
        ->option_text("SECONDS")
        ->check(allow_number(0.1, 86'400));
    app.add_flag("--verbose", options.is_verbose,
                 "Print every event, every answer and your node's log to standard error");
}

void add_lab_result_flags(CLI::App& app, LabOptions& options) {
    const auto add_file = [&app](const char* name, std::string& file, const char* meaning) {
        return app.add_option(name, file, meaning)
            ->option_text("FILE")
            ->check(allow_name_of("file"));
    };
    add_file("--events", options.events_file,
             "Save the events of the first failure, as input for your node");
    add_file("--ledger", options.ledger_file,
             "Save the ledger of stage 7 or 8, whichever passed last");
    add_view_flags(app, options.view);
    app.add_flag("--json", options.is_json, "Print the results as JSON")->excludes("--view");
    add_file("--junit", options.junit_file, "Save the results as JUnit XML");
    CLI::Option* gradescope = add_file("--gradescope", options.gradescope_file,
                                       "Save the results as Gradescope's results.json");
    app.add_option("--points", options.points, "Points for each stage in Gradescope (default: 1)")
        ->option_text("NUMBER")
        ->check(allow_number(0, 10'000))
        ->needs(gradescope);
    add_colour_flag(app, options.colour);
}

Result<std::vector<std::string>> node_command_in(const std::vector<std::string>& parsed) {
    if (parsed.empty()) {
        return unexpected(
            usage_error("the command that starts your node is missing",
                        fmt::format("write it after --, as in: bezant lab test -- {} node.py",
                                    system::python_command())));
    }
    std::vector<std::string> command;
    for (const std::string& word : parsed)
        command.push_back(word_after_dashes(word).value_or(word));
    if (word_after_dashes(parsed.front())) return command;
    if (!stages_in(command.front()).empty()) {
        return unexpected(usage_error(fmt::format("{} is no flag", command.front()),
                                      "choose stages as in: --stage 1,3,5-6"));
    }
    std::erase(command, "--");
    return unexpected(
        usage_error("the command that starts your node must follow --",
                    "write: bezant lab test [FLAGS] -- " + harmless_command(command)));
}

void warn_of_flags_after_dashes(const std::vector<std::string>& command) {
    for (const std::string& word : command) {
        const std::string flag = word.substr(0, word.find('='));
        if (flag == "--stage" || flag == "--keep-going" || flag == "--view" || flag == "--seed")
            print_warning(flag + " goes to your node; flags of the lab come before --");
    }
}

Result<void> check_lab_files(const LabOptions& options) {
    std::set<std::filesystem::path> seen;
    for (const std::string& file :
         {options.events_file, options.ledger_file, options.junit_file, options.gradescope_file}) {
        if (file.empty()) continue;
        if (!seen.insert(std::filesystem::absolute(file).lexically_normal()).second)
            return unexpected(usage_error("two flags name the file " + file, "give each its own"));
        if (auto checked = check_plain_file(file); !checked) return checked;
    }
    return {};
}

}  // namespace

void add_lab_test_flags(CLI::App& app, LabOptions& options) {
    constexpr std::uint64_t short_seeds = 1'000'000;
    options.seed = system::fresh_number() % short_seeds;
    options.stages = stages_in(fmt::format("1-{}", lab::stage_titles.size()));
    app.add_option("command", options.command, "After --: the command that starts your node")
        ->option_text("COMMAND");
    app.positionals_at_end();  // if -- is forgotten, the command's flags are still not ours
    add_lab_run_flags(app, options);
    add_lab_result_flags(app, options);
}

Result<LabOptions> checked_lab_options(LabOptions options) {
    auto command = node_command_in(options.command);
    if (!command) return unexpected(command.error());
    options.command = *std::move(command);
    warn_of_flags_after_dashes(options.command);
    const auto simulated = std::ranges::count_if(options.stages, lab::is_simulated);
    if (options.view.on && simulated != 1) {
        return unexpected(usage_error("--view shows exactly one of the stages 7 and 8",
                                      "write --stage 7 or --stage 8"));
    }
    if (!options.ledger_file.empty() && simulated == 0) {
        return unexpected(usage_error("--ledger needs stage 7 or 8: only they make a ledger",
                                      "write --stage 7 or --stage 8"));
    }
    if (auto checked = check_lab_files(options); !checked) return unexpected(checked.error());
    return options;
}

}  // namespace bezant::cli
