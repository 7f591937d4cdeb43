// SPDX-License-Identifier: Apache-2.0
#include "cli/common/scenario_flags.hpp"

#include <string>

#include "cli/common/flag_values.hpp"

namespace bezant::cli {

CLI::Option* add_text_flag(CLI::App& app, const char* name, std::optional<std::string>& value,
                           const char* type, const char* meaning) {
    const auto keep = [&value](const std::string& text) { value = text; };
    return app.add_option_function<std::string>(name, keep, meaning)->option_text(type);
}

void add_scenario_flags(CLI::App& app, sim::ScenarioChoice& choice) {
    app.add_option("scenario", choice.scenario,
                   "Scenario to run: a built-in one, or a TOML file (default: classroom)")
        ->option_text("NAME|FILE");
    add_text_flag(app, "--seed", choice.seed, "NUMBER",
                  "Random seed: the same seed gives the same run");
    add_text_flag(app, "--participants", choice.participants, "NUMBER", "Number of participants");
    add_text_flag(app, "--topology", choice.topology, "FILE|NAME",
                  "Peer-to-peer graph: a file (adjacency lists, edge list or GraphML), or a "
                  "generator such as ring or regular:8");
    add_text_flag(app, "--rounds", choice.rounds, "NUMBER",
                  "Number of rounds of payments and mining");
    add_text_flag(app, "--difficulty", choice.difficulty, "NUMBER",
                  "Number of zeros with which a block's hash must begin");
    app.add_option("--set", choice.settings, "Set any key of the scenario; may be repeated")
        ->option_text("KEY=VALUE")
        ->allow_extra_args(false);
}

void add_verbose_flag(CLI::App& app, report::Detail& detail) {
    app.add_flag_callback(
           "--verbose", [&detail] { detail = report::Detail::full; },
           "Show every detail: keys, coins, signatures, the search for each nonce, each broadcast, "
           "and what each participant validated")
        ->excludes("--json")
        ->excludes("--view");
}

void add_colour_flag(CLI::App& app, Colour& colour) {
    app.add_option_function<std::string>(
           "--color",
           [&colour](const std::string& word) {
               colour = word == "always"  ? Colour::always
                        : word == "never" ? Colour::never
                                          : Colour::automatic;
           },
           "Print in colour: auto (on a terminal; default), always or never")
        ->option_text("WHEN")
        ->check(allow_one_of({"auto", "always", "never"}));
}

}  // namespace bezant::cli
