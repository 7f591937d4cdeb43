// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <filesystem>
#include <fstream>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"
#include "sim/topology/topology.hpp"
#include "sim/world.hpp"
#include "system/files.hpp"

namespace bezant::cli {

/// Writes the results of a run to a folder: ledger.bzt, events.jsonl, network.graphml and
/// summary.json.
class RunOutput {
public:
    /// Creates the folder if it does not exist, and opens events.jsonl.
    [[nodiscard]] static Result<RunOutput> open(const std::filesystem::path& folder);

    /// Appends a line to events.jsonl. Errors are reported by `finish`.
    void add_event(std::string_view line);
    /// Closes events.jsonl, and writes the best chain as a ledger file, the summary, and the
    /// network that the run was given, with the latencies and bandwidths that it drew.
    [[nodiscard]] Result<void> finish(const sim::World& world, sim::Topology network,
                                      const std::string& summary);

private:
    RunOutput(std::filesystem::path folder, std::ofstream events);

    std::filesystem::path folder_;
    std::ofstream events_;
};

}  // namespace bezant::cli
