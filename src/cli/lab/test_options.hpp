// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "cli/common/commands.hpp"
#include "cli/common/terminal.hpp"
#include "cli/common/view_options.hpp"
#include "core/base/result.hpp"
#include "lab/stages.hpp"

namespace bezant::cli {

/// The command line of `bezant lab test`. The name of a file is empty if it is not asked for.
struct LabOptions {
    std::vector<std::string> command;
    std::vector<lab::Stage> stages;  ///< ascending, each once
    std::uint64_t seed = 0;
    std::optional<double> timeout_seconds;
    std::optional<double> time_limit_seconds;  ///< for all stages together
    double points = 1;                         ///< of each stage
    bool keeps_going = false;
    bool is_verbose = false;
    bool is_json = false;
    Colour colour = Colour::automatic;
    ViewOptions view;
    std::string events_file;
    std::string ledger_file;
    std::string junit_file;
    std::string gradescope_file;
};

/// Adds the flags, and gives the options their defaults: all stages, and a random seed.
void add_lab_test_flags(CLI::App& app, LabOptions& options);

/// Returns parsed options with the command as it was typed. Refuses flags that contradict each
/// other, and files that cannot be written.
[[nodiscard]] Result<LabOptions> checked_lab_options(LabOptions options);

}  // namespace bezant::cli
