// SPDX-License-Identifier: Apache-2.0
#include "cli/sweep/sweep_source.hpp"

#include <fmt/format.h>

#include <filesystem>

#include <sstream>
#include "core/base/suggestion.hpp"
#include "core/text/shell_word.hpp"
#include "core/text/toml_reader.hpp"
#include "sim/scenario/scenario_source.hpp"
#include "sim/scenario_file.hpp"
#include "study/sweep/plan_file.hpp"
#include "system/files.hpp"

namespace bezant::cli {

namespace {

constexpr std::string_view plan_ending = ".sweep.toml";

/// A plan cannot have a network of its own, and a scenario needs one.
bool is_scenario(std::string_view text) {
    const auto table = parse_toml(text);
    return table && (table->contains("topology") || table->contains("neighbours")) &&
           !table->contains("scenario");
}

Error no_such_plan(const std::string& name) {
    const auto plans = built_in_plans();
    std::vector<std::string_view> candidates;
    std::string advice = "built-in plans:";
    for (const PlanHelp& plan : plans) {
        candidates.emplace_back(plan.name);
        advice += " " + plan.name;
    }
    advice += "; 'bezant simulate --list' shows the scenarios";
    for (const sim::BuiltInFile& file : sim::built_in_files())
        if (is_scenario(file.text)) candidates.push_back(file.name.substr(0, file.name.rfind('.')));
    if (const auto similar = nearest(name, candidates))
        advice = fmt::format("did you mean {}?", *similar);
    return input_error(fmt::format("there is no plan, scenario or file '{}'", name), advice);
}

struct PlanText {
    std::string text;
    std::string name;  ///< for errors
    std::filesystem::path folder;
};

/// Returns the plan that runs a scenario and varies nothing.
PlanText plan_of_scenario(const std::string& name) {
    std::ostringstream text;
    text << toml::table{{"scenario", name}} << '\n';
    return {text.str(), name, {}};
}

Result<PlanText> read_plan(const std::string& name) {
    const std::string built_in = name + std::string{plan_ending};
    if (const auto text = sim::built_in_file(built_in))
        return PlanText{std::string{*text}, built_in, {}};
    if (is_scenario(sim::built_in_file(name + ".toml").value_or(""))) return plan_of_scenario(name);
    if (!std::filesystem::exists(name)) return unexpected(no_such_plan(name));
    if (std::filesystem::is_directory(name)) {
        return unexpected(
            input_error(fmt::format("{} is a folder, not a plan", name),
                        fmt::format("'bezant sweep --show {}' prints the results that it holds",
                                    shell_word(name))));
    }
    auto text = read_text(system::read_named_file, name, toml_bytes_max);
    if (!text) return unexpected(input_error(text.error().what, "name a plan: a TOML file"));
    if (is_scenario(*text)) return plan_of_scenario(name);
    return PlanText{*std::move(text), name, std::filesystem::path{name}.parent_path()};
}

/// The scenario of a plan: the name of a built-in one, or a file relative to the plan's folder.
std::string scenario_of(const sweep::Plan& plan, const std::filesystem::path& folder) {
    if (sim::built_in_file(plan.scenario + ".toml")) return plan.scenario;
    return (folder / plan.scenario).string();
}

/// Loads the scenario of one run, with the settings of its cell.
Result<sim::LoadedScenario> load_run(const sweep::Plan& plan, const std::filesystem::path& folder,
                                     std::uint32_t cell, std::int64_t seed) {
    sim::ScenarioChoice choice = sweep::choice_of(plan, cell, seed);
    choice.scenario = scenario_of(plan, folder);
    return sim::load_scenario(choice, {.files = system::read_named_file});
}

/// Reads a plan with the changes of the flags. A failure is blamed on the flags if the plan and its
/// first run are good without them.
Result<sweep::Plan> changed_plan(const PlanText& source, const sweep::PlanChanges& changes) {
    const auto plain = sweep::plan_from_toml(source.text, source.name);
    auto plan = sweep::plan_from_toml(source.text, source.name, changes);
    if (!plan && !plain) return unexpected(plain.error());
    if (!plan) {
        // The limit on runs is checked for the whole plan, so its error does not name the flag.
        if (plan.error().where.starts_with(source.name))
            plan.error().where = changes.seeds ? "--seeds " + *changes.seeds : "--grid";
        return unexpected(as_kind(ErrorKind::usage, plan.error()));
    }
    if (plain && !changes.settings.empty()) {
        const auto first = load_run(*plan, source.folder, 0, plan->first_seed);
        if (!first && load_run(*plain, source.folder, 0, plain->first_seed))
            return unexpected(first.error());
    }
    return *std::move(plan);
}

/// A function that prepares one run.
sweep::Preparation preparation(const std::filesystem::path& folder) {
    return [folder](const sweep::Plan& plan, std::uint32_t cell,
                    std::int64_t seed) -> Result<sweep::PreparedRun> {
        auto loaded = load_run(plan, folder, cell, seed);
        // The settings of a cell stand in the plan, not on the command line.
        if (!loaded) return unexpected(as_kind(ErrorKind::input, loaded.error()));
        return sweep::prepared_run_of(*std::move(loaded));
    };
}

/// Returns the command `bezant sweep` with this choice, for a shell.
std::string sweep_command_of(const SweepChoice& choice) {
    const sweep::PlanChanges& changes = choice.changes;
    std::string command = "bezant sweep " + shell_word(choice.source());
    for (const std::string& axis : changes.grid) command += " --grid " + shell_word(axis);
    if (changes.seeds) command += " --seeds " + shell_word(*changes.seeds);
    for (const std::string& setting : changes.settings) command += " --set " + shell_word(setting);
    for (const std::string& name : changes.measures) command += " --measure " + shell_word(name);
    return command;
}

}  // namespace

std::vector<PlanHelp> built_in_plans() {
    std::vector<PlanHelp> plans;
    for (const sim::BuiltInFile& file : sim::built_in_files()) {
        if (!file.name.ends_with(plan_ending)) continue;
        const auto plan = sweep::plan_from_toml(file.text, file.name);
        if (plan) plans.push_back({plan_name(std::string{file.name}), plan->description});
    }
    return plans;
}

std::string plan_name(const std::string& file) {
    std::filesystem::path name = std::filesystem::path{file}.filename();
    if (name.extension() == ".toml") name = name.stem();
    if (name.extension() == ".sweep") name = name.stem();
    return name.string();
}

Result<sweep::Task> load_sweep(const SweepChoice& choice) {
    const auto source = read_plan(choice.source());
    if (!source) return unexpected(source.error());
    auto plan = changed_plan(*source, choice.changes);
    if (!plan) return unexpected(plan.error());
    if (const auto table = parse_toml(source->text); table && table->empty()) {
        print_warning(fmt::format("{} is empty: this runs the scenario {} {} times", source->name,
                                  plan->scenario, plan->seeds));
    }
    return sweep::Task{.plan = *std::move(plan),
                       .prepare = preparation(source->folder),
                       .folder = {},
                       .version = {},
                       .threads = 1,
                       .report = {},
                       .source = {.command = sweep_command_of(choice), .plan = source->text}};
}

}  // namespace bezant::cli
