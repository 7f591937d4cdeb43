// SPDX-License-Identifier: Apache-2.0
#include "sim/scenario/scenario_source.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <tuple>
#include <utility>
#include <vector>

#include "core/base/suggestion.hpp"
#include "core/text/table.hpp"
#include "core/text/toml_reader.hpp"
#include "sim/attacks/make_attack.hpp"
#include "sim/attacks/support/tie_network.hpp"
#include "sim/results/wording.hpp"
#include "sim/scenario/command_settings.hpp"
#include "sim/scenario/doubts.hpp"
#include "sim/scenario/exercise/difficulty.hpp"
#include "sim/scenario/exercise/payment_table.hpp"
#include "sim/scenario/inherited_limits.hpp"
#include "sim/scenario/inherited_values.hpp"
#include "sim/scenario/network_source.hpp"
#include "sim/scenario/participant_names.hpp"
#include "sim/scenario/resolved_network.hpp"
#include "sim/scenario_file.hpp"
#include "sim/topology/edge_list.hpp"
#include "sim/workload/allocation.hpp"

namespace bezant::sim {

namespace {

bool is_scenario(const BuiltInFile& file) {
    return file.name.ends_with(".toml") && file.text.contains("[workload]");
}

Error no_such_scenario(const std::string& name) {
    std::vector<std::string> names;
    for (const BuiltInFile& file : built_in_files()) {
        if (is_scenario(file)) names.emplace_back(file.name.substr(0, file.name.size() - 5));
    }
    std::vector<std::string_view> candidates{names.begin(), names.end()};
    for (const AttackHelp& attack : attack_help()) candidates.push_back(attack.name);
    std::string advice = "built-in scenarios:";
    for (const std::string& known : names) advice += " " + known;
    if (const auto near = nearest(name, candidates)) {
        advice = fmt::format("did you mean {}?", *near);
    }
    return input_error(fmt::format("there is no scenario or file '{}'", name), advice);
}

struct Source {
    FileReader files;
    std::string text;
    std::string folder;  ///< file names in the scenario are relative to it
    std::string name;    ///< for errors
    bool is_built_in = false;
    std::string attack{};  ///< if the user has named an attack in place of a scenario
};

/// The name of an attack means the classroom with that attack, unless a scenario or a file has it.
Result<Source> read_source(const std::string& name, const FileReader& files) {
    if (const auto text = built_in_file(name + ".toml")) {
        return Source{files, std::string{*text}, {}, name + ".toml", true};
    }
    auto text = read_text(files, name, toml_bytes_max);
    if (text) return Source{files, *std::move(text), folder_part(name), name};
    if (std::ranges::find(attack_help(), name, &AttackHelp::name) != attack_help().end()) {
        auto classroom = read_source(ScenarioChoice{}.scenario, files);
        if (classroom) classroom->attack = name;
        return classroom;
    }
    if (text.error().kind == ErrorKind::missing) return unexpected(no_such_scenario(name));
    if (text.error().kind == ErrorKind::forbidden)
        return unexpected(
            input_error(fmt::format("there is no scenario '{}'", name),
                        "choose one that is built in, or drop its file into the page"));
    return unexpected(input_error(text.error().what, "name a scenario: a TOML file"));
}

/// Returns the flag or the line of the file that sets a key.
std::string location_of_key(std::string_view key, const Source& source, const Settings& settings) {
    if (const Setting* flag = flag_of(key, settings)) return flag->written;
    return toml_location(source.name, line_of_key(source.text, key).value_or(0));
}

/// Names the flag or the line of the file that set the wrong key.
Error located(const Error& error, const Source& source, const Settings& settings) {
    return input_error(fmt::format("{}: {}: {}", location_of_key(error.key, source, settings),
                                   error.key, error.what),
                       error.advice);
}

/// Returns the settings that change nothing. Those of built-in scenarios are there for users who
/// change other keys, so they are left out.
std::vector<IdleSetting> idle_settings(const LoadedScenario& loaded, const Source& source,
                                       const Settings& settings, Runner runner) {
    std::vector<IdleKey> keys = idle_keys(loaded.scenario, loaded.topology, runner);
    for (const IdleKey& key : keys_idle_by_file(loaded))
        if (std::ranges::find(keys, key.key, &IdleKey::key) == keys.end()) keys.push_back(key);
    std::vector<IdleSetting> idle;
    for (const IdleKey& key : keys) {
        const Setting* flag = flag_of(key.key, settings);
        if (flag == nullptr && source.is_built_in) continue;
        const std::string location = location_of_key(key.key, source, settings);
        idle.push_back(
            {flag != nullptr ? location : fmt::format("{}: {}", location, key.key), key});
    }
    return idle;
}

std::string written_topology(const ScenarioChoice& choice) {
    return written(choice, "topology", "topology", choice.topology.value());
}

/// Notes if the flag --topology changes nothing. It sets no key.
void note_idle_topology(LoadedScenario& loaded, const ScenarioChoice& choice) {
    const std::string_view key =
        loaded.scenario.topology.file.empty() ? "topology.generator" : "topology.file";
    const std::string_view reason = reason_for_idleness(key, loaded.scenario, loaded.topology);
    if (!reason.empty()) loaded.idle.push_back({written_topology(choice), {key, reason}});
}

/// Raises the allocation of a built-in scenario to what its workload needs, unless a flag sets it
/// or its number of coins is fixed.
void raise_allocation(Scenario& scenario, const Settings& settings) {
    if (scenario.model == Model::ledger && flag_of("network.allocation", settings) == nullptr &&
        !is_key_set(scenario, "network.allocation_coins"))
        scenario.network.allocation = allocation_for_workload(scenario);
}

/// Takes the number of participants from the network, if that decides it. The attacker of a
/// built-in scenario becomes the last participant if there are too few.
void count_participants(LoadedScenario& loaded, const ScenarioChoice& choice, const Source& source,
                        const Settings& settings) {
    Scenario& scenario = loaded.scenario;
    if (follows_network(scenario, choice, settings))
        scenario.participants = loaded.topology.graph.node_count();
    if (source.is_built_in && flag_of("attack.attacker", settings) == nullptr &&
        scenario.participants > 0)
        scenario.attack.attacker = std::min(scenario.attack.attacker, scenario.participants - 1);
}

/// Doubts about latencies of many seconds that were written without a unit: milliseconds are usual.
std::vector<std::string> doubts_about(const Scenario& scenario, const Source& source,
                                      const Settings& settings) {
    constexpr Duration unlikely = seconds(10);
    std::vector<std::string> doubts;
    const auto check = [&](std::string_view key, Duration value) {
        if (value < unlikely) return;
        const Setting* flag = flag_of(key, settings);
        const std::string text =
            flag == nullptr ? source.text : fmt::format("{} = {}", key, flag->value);
        if (!has_bare_number(text, key)) return;
        const std::int64_t count = value.microseconds / seconds(1).microseconds;
        doubts.push_back(
            fmt::format("{}: {} is {} seconds, so a run takes long; for milliseconds "
                        "write \"{} ms\"",
                        location_of_key(key, source, settings), key, count, count));
    };
    check("link.latency", scenario.link.latency_min);
    check("link.latency_min", scenario.link.latency_min);
    check("link.latency_max", scenario.link.latency_max);
    check("link.jitter", scenario.link.jitter);
    return doubts;
}

/// Reads the participants' names. Their number is that of the participants, unless a flag, the
/// scenario or its own network gives one. Returns whether it changed that number.
Result<bool> take_names(LoadedScenario& loaded, const Source& source, const Settings& settings,
                        std::vector<std::string>& names) {
    Scenario& scenario = loaded.scenario;
    const bool is_by_flag = flag_of("names", settings) != nullptr;
    auto read = participant_names(scenario.names, is_by_flag ? "" : source.folder, source.files);
    if (!read) return unexpected(read.error());
    names = *std::move(read);
    const bool has_own_network = !scenario.topology.neighbours.empty() ||
                                 (!source.is_built_in && !scenario.topology.file.empty());
    const bool has_number =
        flag_of("participants", settings) != nullptr ||
        (!is_by_flag &&
         std::ranges::find(scenario.keys_given, "participants") != scenario.keys_given.end());
    if (names.empty() || has_number || has_own_network || names.size() == scenario.participants)
        return false;
    scenario.participants = static_cast<std::uint32_t>(names.size());
    return true;
}

/// Doubts a file that has no names, or more than the network has participants.
void doubt_names(LoadedScenario& loaded, std::span<const std::string> names,
                 const ScenarioChoice& choice) {
    const std::size_t count = names.size();
    const std::string& file = loaded.scenario.names.file;
    if (file.empty()) return;
    if (count == 0) loaded.doubts.push_back(fmt::format("{} has no names", file));
    if (count <= loaded.scenario.participants || choice.participants) return;
    const bool are_first =
        std::ranges::equal(names.first(loaded.scenario.participants), loaded.topology.labels);
    loaded.doubts.push_back(fmt::format("{} has {} names, and only {}{} take part", file, count,
                                        are_first ? "the first " : "",
                                        loaded.scenario.participants));
}

/// Doubts a flag such as --seed and a --set that give one key two values.
void doubt_overridden_flags(LoadedScenario& loaded, const ScenarioChoice& choice,
                            const Settings& settings) {
    const auto doubt = [&](const std::string& loser, const std::string& winner) {
        loaded.doubts.push_back(fmt::format("{} changes nothing: {} overrides it", loser, winner));
    };
    for (const Setting& flag :
         std::span{settings}.first(settings.size() - choice.settings.size())) {
        if (const Setting* last = flag_of(flag.key, settings); last->value != flag.value)
            doubt(flag.written, last->written);
    }
    for (const Setting* set :
         {flag_of("topology.generator", settings), flag_of("topology.file", settings)}) {
        if (set != nullptr && choice.topology && set->value != *choice.topology)
            doubt(set->written, written_topology(choice));
    }
}

/// Moves the payments of the scenario's table into its rounds.
Result<void> take_payments(LoadedScenario& loaded, const FileReader& files,
                           const std::string& folder, const ParticipantLookup& names,
                           Sha256& texts) {
    const std::string path = path_from(folder, std::exchange(loaded.scenario.payments_file, {}));
    std::erase(loaded.scenario.keys_given, "payments");
    const auto bytes = files(path, table_bytes_max);
    if (!bytes) return unexpected(file_problem(bytes.error(), "name a CSV file of payments"));
    texts.update(*bytes);
    auto remarks = add_payments(loaded.scenario.rounds, path,
                                std::string{bytes->begin(), bytes->end()}, names);
    if (!remarks) return unexpected(remarks.error());
    std::ranges::move(*remarks, std::back_inserter(loaded.remarks));
    return {};
}

/// Returns the name of a file without its folder and its ending.
std::string stem_of(const std::string& path) {
    const std::string name = path.substr(folder_part(path).size());
    return name.substr(0, name.find('.', 1));
}

/// Drops the description if flags changed what it describes.
void drop_wrong_description(Scenario& scenario, const ScenarioChoice& choice) {
    const bool is_changed = choice.participants || choice.topology || choice.rounds ||
                            choice.difficulty || !choice.settings.empty();
    if (is_changed) scenario.description.clear();
}

/// Values that do not fit each other are blamed on the flags, if the scenario loads without them.
Error failure_of_misfit(const ScenarioChoice& choice, const LoaderAccess& access,
                        const Error& problem) {
    const bool is_of_flags =
        choice != without_flags(choice) && load_scenario(without_flags(choice), access);
    return is_of_flags ? as_kind(ErrorKind::usage, problem) : problem;
}

/// The flag --topology is wrong if it names a wrong generator, or no file. If it names a file with
/// a wrong content, that file is wrong.
Error failure_of_network(const Scenario& scenario, const ScenarioChoice& choice,
                         const LoaderAccess& access, const Error& problem) {
    if (scenario.topology.generator.empty()) {
        if (!choice.topology) return problem;
        const auto bytes = access.files(*choice.topology, 0);
        if (bytes || bytes.error().kind != ErrorKind::missing) return problem;
    }
    if (!choice.topology) return failure_of_misfit(choice, access, problem);
    return usage_error(fmt::format("{}: {}", written_topology(choice), problem.message()),
                       problem.advice);
}

/// Generates or reads the network, with its regions.
Result<void> take_network(LoadedScenario& loaded, const ScenarioChoice& choice,
                          const LoaderAccess& access, const Source& source, Sha256& texts) {
    const Scenario& scenario = loaded.scenario;
    if (auto read = read_regions(loaded, access.files, source.folder, texts); !read) return read;
    if (access.admit && !scenario.topology.generator.empty()) {
        if (auto admitted = access.admit(scenario); !admitted) return admitted;
    }
    loaded.network_source =
        scenario.topology.neighbours.empty() ? scenario.topology.file : source.name;
    auto topology = make_network(loaded, access.files, choice.topology ? "" : source.folder, texts);
    if (!topology)
        return unexpected(failure_of_network(scenario, choice, access, topology.error()));
    loaded.topology = *std::move(topology);
    if (auto read = read_regions(loaded, access.files, source.folder, texts); !read) return read;
    return check_regions(loaded);
}

/// Checks a scenario, and lifts the limits that the user has not chosen.
Result<void> check_and_lift(Scenario& scenario, const Source& source, const IsFlagged& is_flagged) {
    if (auto checked = check_scenario(scenario); !checked) return checked;
    if (source.is_built_in) lift_inherited_limits(scenario, is_flagged);
    // A stream with signers may have lost its duration.
    auto checked = scenario.network.signers > 0 ? check_scenario(scenario) : Result<void>{};
    if (checked) lift_time_limit(scenario);
    return checked;
}

/// Gives a checked scenario the values that follow from its keys.
void resolve(LoadedScenario& loaded) {
    loaded.topology = resolved_network(std::move(loaded.topology),
                                       loaded.regions.value_or(RegionModel{}), loaded.scenario);
    loaded.scenario.attack.has_its_links = true;
    suit_currency(loaded.scenario);
}

/// Returns the keys that are set and change nothing, but have no warning.
std::vector<std::string_view> inherited_idle_keys(const LoadedScenario& loaded) {
    std::vector<std::string_view> keys;
    for (const ScenarioKey& key : scenario_keys()) {
        const auto is_of_key = [&](const IdleSetting& idle) { return idle.what.key == key.path; };
        if (std::ranges::none_of(loaded.idle, is_of_key) &&
            !reason_for_idleness(key.path, loaded.scenario, loaded.topology).empty())
            keys.push_back(key.path);
    }
    return keys;
}

/// Changes a scenario from its file as the command line says.
Result<void> take_settings(Scenario& scenario, const ScenarioChoice& choice, const Source& source,
                           const Settings& settings, const ParticipantLookup& lookup) {
    if (!is_key_set(scenario, "name")) scenario.name = stem_of(source.name);
    // The user has not chosen this length, so the attack may go beyond it without a warning.
    if (source.is_built_in) std::erase(scenario.keys_given, "workload.blocks");
    if (auto done = set_keys(scenario, settings, lookup); !done)
        return unexpected(as_kind(ErrorKind::usage, done.error()));
    drop_wrong_description(scenario, choice);
    replace_other_network(scenario, choice, settings);
    return {};
}

/// Suits a scenario to the network that it has got, and names the participants.
Result<void> fit_network(LoadedScenario& loaded, const ScenarioChoice& choice, const Source& source,
                         const Settings& settings, const std::vector<std::string>& names) {
    const auto is_flagged = [&](std::string_view key) { return flag_of(key, settings) != nullptr; };
    if (source.is_built_in && !loaded.topology.regions.empty() &&
        (choice.topology || is_flagged("topology.generator") || is_flagged("topology.file")))
        drop_inherited_links(loaded.scenario, is_flagged);
    count_participants(loaded, choice, source, settings);
    if (auto checked = check_network_size(loaded.scenario, loaded.topology); !checked)
        return checked;
    loaded.doubts = doubts_about(loaded.scenario, source, settings);
    doubt_overridden_flags(loaded, choice, settings);
    if (auto named = name_nodes(loaded.topology, names); !named) return named;
    doubt_names(loaded, names, choice);
    return {};
}

/// Checks a scenario that has all its parts, and derives its warnings and remaining values.
Result<void> complete(LoadedScenario& loaded, const ScenarioChoice& choice, const Source& source,
                      const Settings& settings) {
    Scenario& scenario = loaded.scenario;
    const auto is_flagged = [&](std::string_view key) { return flag_of(key, settings) != nullptr; };
    // The links of a network that an attack makes are known only in the run.
    auto done = does_attack_replace_network(scenario) ? Result<void>{}
                                                      : check_cut_links(scenario, loaded.topology);
    if (done) done = take_hash_rates(loaded);
    if (done) done = check_and_lift(scenario, source, is_flagged);
    if (!done) return done;
    std::ranges::move(doubts_about_limits(scenario, is_flagged), std::back_inserter(loaded.doubts));
    if (source.is_built_in) raise_allocation(scenario, settings);
    doubt_values(loaded, source.is_built_in && !is_flagged("relay.block_bytes"));
    loaded.idle = idle_settings(loaded, source, settings, choice.runner);
    if (choice.topology) note_idle_topology(loaded, choice);
    loaded.inherited_idle = inherited_idle_keys(loaded);
    resolve(loaded);
    return {};
}

/// Loads a scenario whose keys may call participants by these names. If they are provisional and a
/// key needs them, it starts again as soon as the network has given the true ones.
Result<LoadedScenario> load_with(const ScenarioChoice& choice, const LoaderAccess& access,
                                 const ParticipantLookup& lookup) {
    const auto source = read_source(choice.scenario, access.files);
    if (!source) return unexpected(source.error());
    const auto read = scenario_from_toml(source->text, source->name, lookup);
    if (!read) return unexpected(read.error());
    const auto settings = settings_of(choice, source->attack);
    if (!settings) return unexpected(as_kind(ErrorKind::usage, settings.error()));
    Sha256 texts;
    texts.update(as_bytes(source->text));
    LoadedScenario loaded{*read, {}, {}, {}, {}, {}, {}};
    Scenario& scenario = loaded.scenario;
    if (auto done = take_settings(scenario, choice, *source, *settings, lookup); !done)
        return unexpected(done.error());
    const auto is_flagged = [&](std::string_view key) {
        return flag_of(key, *settings) != nullptr;
    };
    const auto is_chosen = [&](std::string_view key) {
        return is_flagged(key) ||
               (!source->is_built_in && std::ranges::count(scenario.keys_given, key) > 0);
    };
    if (source->is_built_in) drop_displaced_keys(scenario, is_flagged, loaded.remarks);
    join_confirmations(scenario, is_chosen);
    suit_hash_rate(scenario, is_chosen);
    std::vector<std::string> names;
    const auto changes_number = take_names(loaded, *source, *settings, names);
    if (!changes_number) return unexpected(changes_number.error());
    if (!scenario.names.file.empty()) {
        for (const std::string& name : names) texts.update(as_bytes(name + '\n'));
    }
    choose_topology(scenario, choice, choice.participants || *changes_number, loaded.remarks);
    const auto wrong = [&](const Error& error) {
        const Error problem = located(error, *source, *settings);
        return unexpected(flag_of(error.key, *settings) != nullptr
                              ? as_kind(ErrorKind::usage, problem)
                              : failure_of_misfit(choice, access, problem));
    };
    if (auto checked = check_topology_settings(scenario); !checked) return wrong(checked.error());
    if (auto taken = take_network(loaded, choice, access, *source, texts); !taken)
        return unexpected(taken.error());
    if (auto done = fit_network(loaded, choice, *source, *settings, names); !done)
        return wrong(done.error());
    const bool has_lists = !scenario.topology.neighbours.empty();
    const bool has_table = !scenario.payments_file.empty();
    if (lookup.is_provisional() && (lookup.was_asked() || has_table || has_lists))
        return load_with(
            choice, access,
            ParticipantLookup{labels_of(scenario.participants, loaded.topology.labels), has_lists});
    if (has_table) {
        if (is_chosen("workload.rounds"))
            scenario.rounds.resize(
                std::max<std::size_t>(scenario.rounds.size(), scenario.workload.rounds));
        const std::string folder = is_flagged("payments") ? "" : source->folder;
        if (auto taken = take_payments(loaded, access.files, folder, lookup, texts); !taken)
            return unexpected(taken.error());
    }
    if (!scenario.rounds.empty() && !is_chosen("workload.rounds"))
        scenario.workload.rounds = static_cast<std::uint32_t>(scenario.rounds.size());
    if (auto done = complete(loaded, choice, *source, *settings); !done) return wrong(done.error());
    loaded.source = texts.finish();
    return loaded;
}

}  // namespace

ScenarioChoice without_flags(const ScenarioChoice& choice) {
    ScenarioChoice plain;
    plain.scenario = choice.scenario;
    plain.are_flags = choice.are_flags;
    return plain;
}

Result<LoadedScenario> load_scenario(const ScenarioChoice& choice, const LoaderAccess& given) {
    // To find what is to blame for an error, files are asked for again.
    const LoaderAccess access{.files = KeptFiles{given.files}.reader(), .admit = given.admit};
    return load_with(choice, access, ParticipantLookup::provisional());
}

void read_named_files(const ScenarioChoice& choice, const FileReader& files) {
    const auto source = read_source(choice.scenario, files);
    const auto settings = settings_of(choice);
    if (!source || !settings) return;
    const auto names = ParticipantLookup::provisional();
    auto scenario = scenario_from_toml(source->text, source->name, names);
    if (!scenario) return;
    const auto read_all = [&](const std::string& folder_of_names) {
        const auto read = [&](const std::string& folder, const std::string& name,
                              std::size_t bytes_max) {
            if (!name.empty()) std::ignore = files(path_from(folder, name), bytes_max);
        };
        read(folder_of_names, scenario->names.file, names_bytes_max);
        read(source->folder, scenario->payments_file, table_bytes_max);
        read(source->folder, scenario->topology.file, edge_list_bytes_max);
        read(source->folder, scenario->topology.regions, toml_bytes_max);
    };
    read_all(source->folder);
    if (set_keys(*scenario, *settings, names))
        read_all(flag_of("names", *settings) != nullptr ? "" : source->folder);
}

std::vector<std::string> warnings_of(const LoadedScenario& loaded) {
    std::vector<std::string> warnings = loaded.doubts;
    if (loaded.regions) std::ranges::copy(loaded.regions->warnings, std::back_inserter(warnings));
    for (const auto& [line, message] : loaded.topology.notes)
        warnings.push_back(
            describe(TopologyError{.line = line, .message = message}, loaded.network_source));
    for (const auto& [setting, what] : loaded.idle)
        warnings.push_back(fmt::format("{} changes nothing: {}", setting, what.reason));
    return warnings;
}

}  // namespace bezant::sim
