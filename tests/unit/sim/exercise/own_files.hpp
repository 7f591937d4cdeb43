// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <map>
#include <string>

#include "tests/unit/sim/whole_kinds/trials.hpp"

namespace bezant::sim::test {

using Folder = std::map<std::string, std::string>;

/// Loads a choice in a folder that has only these files.
inline Result<LoadedScenario> load_in(const Folder& folder, const ScenarioChoice& choice) {
    const auto read = [&](const std::string& path, std::size_t) -> Result<Bytes> {
        if (!folder.contains(path))
            return unexpected(as_kind(ErrorKind::missing, input_error("no file " + path)));
        return Bytes{folder.at(path).begin(), folder.at(path).end()};
    };
    return load_scenario(choice, {.files = read});
}

/// Loads this text as the file own.toml, beside other files.
inline Result<LoadedScenario> load_own(const std::string& text, const Settings& settings = {},
                                       Folder folder = {}) {
    folder["own.toml"] = text;
    ScenarioChoice choice;
    choice.scenario = "own.toml";
    choice.settings = settings;
    return load_in(folder, choice);
}

inline std::string refusal_of(const Result<LoadedScenario>& loaded) {
    return loaded ? "no error" : to_text(loaded.error());
}

}  // namespace bezant::sim::test
