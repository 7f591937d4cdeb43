// SPDX-License-Identifier: Apache-2.0
#include "cli/common/scenario_flags.hpp"

#include <string>

#include "cli/common/flag_values.hpp"

namespace bezant::cli {

void add_scenario_flags(CLI::App& app, sim::ScenarioChoice& choice) {
    const auto option = [&](const char* name, auto& value, const char* type, const char* meaning) {
        return app.add_option(name, value, meaning)->option_text(type);
    };
    option("scenario", choice.scenario, "NAME|FILE",
           "Scenario to run: a built-in one, or a TOML file (default: classroom)");
    option("--seed", choice.seed, "NUMBER", "Random seed: the same seed gives the same run");
    option("--participants", choice.participants, "NUMBER", "Number of participants");
    option("--topology", choice.topology, "FILE|NAME",
           "Network that connects them: a file, or a generator such as ring or regular:8");
    option("--rounds", choice.rounds, "NUMBER", "Number of rounds of payments and mining");
    option("--set", choice.settings, "KEY=VALUE", "Set any key of the scenario; may be repeated")
        ->allow_extra_args(false);
}

void add_colour_flag(CLI::App& app, Colour& colour) {
    app.add_option_function<std::string>(
           "--color,--colour",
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
