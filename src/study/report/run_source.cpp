// SPDX-License-Identifier: Apache-2.0
#include "study/report/run_source.hpp"

#include <fmt/format.h>

#include "core/base/hex.hpp"
#include "core/text/shell_word.hpp"
#include "sim/scenario/exercise/saved_scenario.hpp"
#include "sim/scenario_file.hpp"

namespace bezant::report {

std::string command_of(const sim::ScenarioChoice& choice) {
    std::string command = "bezant simulate " + shell_word(choice.scenario);
    const auto add = [&](std::string_view flag, const std::optional<std::string>& value) {
        if (value) command += fmt::format(" {} {}", flag, shell_word(*value));
    };
    add("--seed", choice.seed);
    add("--participants", choice.participants);
    add("--topology", choice.topology);
    add("--rounds", choice.rounds);
    add("--pow", choice.proof_of_work);
    add("--difficulty", choice.difficulty);
    add("--attack", choice.attack);
    for (const std::string& setting : choice.settings) add("--set", setting);
    return command;
}

RunSource source_of(const sim::ScenarioChoice& choice, const sim::LoadedScenario& loaded,
                    std::string_view version) {
    auto saved = sim::saved_scenario(loaded);
    return {.command = command_of(choice),
            .version = std::string{version},
            .scenario = saved ? *saved : sim::scenario_to_toml(loaded.scenario),
            .sources = to_hex(loaded.source.view()),
            .unsaved = saved ? std::nullopt : std::optional{saved.error()}};
}

}  // namespace bezant::report
