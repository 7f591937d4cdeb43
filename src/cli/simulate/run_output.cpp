// SPDX-License-Identifier: Apache-2.0
#include "cli/simulate/run_output.hpp"

#include <fmt/format.h>

#include "sim/links/measured_graph.hpp"
#include "study/report/network_file.hpp"
#include "study/report/run_ledger.hpp"

namespace bezant::cli {

namespace {

constexpr std::string_view events_name = "events.jsonl";

}  // namespace

RunOutput::RunOutput(std::filesystem::path folder, std::ofstream events)
    : folder_(std::move(folder)), events_(std::move(events)) {}

Result<RunOutput> RunOutput::open(const std::filesystem::path& folder) {
    std::error_code error;
    std::filesystem::create_directories(folder, error);
    if (error) {
        return unexpected(environment_error(
            fmt::format("cannot make the folder {}: {}", folder.string(), error.message())));
    }
    std::ofstream events{folder / events_name, std::ios::trunc};
    if (!events) {
        return unexpected(
            environment_error(fmt::format("cannot write to the folder {}", folder.string())));
    }
    return RunOutput{folder, std::move(events)};
}

void RunOutput::add_event(std::string_view line) { events_ << line; }

Result<void> RunOutput::finish(const sim::World& world, sim::Topology network,
                               const std::string& summary) {
    events_.close();
    if (!events_) {
        return unexpected(
            environment_error(fmt::format("cannot write {}", (folder_ / events_name).string())));
    }
    if (auto done = system::write_file(folder_ / "ledger.bzt", report::ledger_file_of(world));
        !done)
        return done;
    network.graph = world.graph();
    const sim::Scenario& scenario = world.scenario();
    // Where participants find each other, links come and go.
    if (!scenario.discovery.on)
        network.graph = sim::measured_graph(world.graph(), scenario.link, scenario.seed);
    const std::string drawn = report::network_file(network);
    if (auto done = system::write_file(folder_ / "network.graphml", as_bytes(drawn)); !done)
        return done;
    return system::write_file(folder_ / "summary.json", as_bytes(summary + "\n"));
}

}  // namespace bezant::cli
