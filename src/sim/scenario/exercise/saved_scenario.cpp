// SPDX-License-Identifier: Apache-2.0
#include "sim/scenario/exercise/saved_scenario.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "core/base/text_encoding.hpp"
#include "core/text/toml_reader.hpp"
#include "sim/deviations/wishes.hpp"
#include "sim/scenario_file.hpp"
#include "sim/workload/allocation.hpp"

namespace bezant::sim {

namespace {

/// Nobody edits a larger network by hand, so it keeps its generator or its file.
constexpr std::size_t listed_links_max = 2'000;

/// Returns the names that the file uses: those of the run, or none if it has only numbers.
std::vector<std::string> saved_names(const LoadedScenario& loaded) {
    const std::uint32_t count = loaded.scenario.participants;
    const std::vector<std::string>& labels = loaded.topology.labels;
    return labels.empty() && count > first_names_count ? labels : labels_of(count, labels);
}

/// Returns the network as adjacency lists; none if reading them would not give the same run.
std::vector<AdjacencyRow> rows_of(const LoadedScenario& loaded,
                                  const std::vector<std::string>& names) {
    const Graph& graph = loaded.topology.graph;
    if (graph.edges().size() > listed_links_max || loaded.scenario.attack.connections) return {};
    std::vector<AdjacencyRow> rows;
    for (NodeIndex node = 0; node < graph.node_count(); ++node) {
        AdjacencyRow& row = rows.emplace_back(AdjacencyRow{label_of(names, node), {}});
        for (const NodeIndex other : graph.neighbours(node))
            row.neighbours.push_back(label_of(names, other));
    }
    Topology expected = loaded.topology;
    expected.labels = names;
    const auto read = topology_from_adjacency(rows, {.are_numbers_names = true});
    return read && *read == expected && read->notes.empty() ? rows : std::vector<AdjacencyRow>{};
}

/// A scenario as it is written, and the keys that are left out.
struct Saved {
    Scenario scenario;
    std::vector<std::string_view> left_out;

    void leave_out(std::initializer_list<std::string_view> keys) {
        left_out.insert(left_out.end(), keys);
    }
};

/// Puts the file that a key names into [files]. A built-in file needs only its name.
Result<void> embed(std::string& name, const LoadedScenario& loaded, Scenario& saved) {
    std::optional<std::string> text;
    if (loaded.scenario.files.contains(name)) {
        text = loaded.scenario.files.at(name);
    } else if (loaded.outside_files.contains(name)) {
        text = loaded.outside_files.at(name);
    } else {
        return {};
    }
    if (!text) return unexpected(oversized_file(name, toml_bytes_max));
    auto decoded = decoded_text(*text);
    if (!decoded) return unexpected(input_error(name + " is not in UTF-8"));
    name.erase(0, folder_part(name).size());
    saved.files[name] = *std::move(decoded);
    return {};
}

Result<void> save_network(Saved& saved, const LoadedScenario& loaded,
                          const std::vector<std::string>& names) {
    Scenario& scenario = saved.scenario;
    TopologySettings& topology = scenario.topology;
    scenario.files.clear();
    const bool is_replaced = !reason_for_idleness("neighbours", scenario, loaded.topology).empty();
    if (auto rows = rows_of(loaded, names); !rows.empty() && !is_replaced) {
        topology.neighbours = std::move(rows);
        saved.leave_out({"participants", "names", "topology.generator", "topology.file",
                         "topology.latency_attribute", "topology.bandwidth_attribute",
                         "topology.largest_part"});
        return embed(topology.regions, loaded, scenario);
    }
    if (is_replaced) topology = {.generator = "star", .file = {}};
    std::erase(saved.left_out, "topology.generator");
    std::erase(scenario.keys_given,
               topology.generator.empty() ? "topology.generator" : "topology.file");
    if (is_replaced || is_key_set(scenario, "names"))
        scenario.names = {.list = loaded.topology.labels};
    if (auto done = embed(topology.file, loaded, scenario); !done) return done;
    return embed(topology.regions, loaded, scenario);
}

/// The author of a built-in attack has left the length of the run to the attack.
void accept_longer_attack(Scenario& scenario) {
    std::vector<DeviationKind>& accepted = scenario.accept_deviations;
    if (scenario.workload.blocks > 1 && !Wishes{scenario}.are_blocks_given &&
        std::ranges::count(accepted, DeviationKind::length) == 0)
        accepted.push_back(DeviationKind::length);
}

/// Drops the workload's keys that only repeat their defaults. Once the user lists the payments,
/// each would give a warning.
void drop_default_workload(Scenario& scenario) {
    std::erase_if(scenario.keys_given, [](std::string_view key) {
        return key.starts_with("workload.") && key != "workload.rounds";
    });
}

/// Adds comments that show how to make an exercise of a scenario that is none yet.
std::string with_hints(const std::string& text, const Scenario& scenario,
                       const ParticipantLookup& names) {
    if (!runs_in_rounds(scenario) || scenario.network.signers > 0 || !scenario.rounds.empty())
        return text;
    const std::string above =
        std::string{scenario.network.hashes_per_block ? "" : "# difficulty = 3\n"} +
        (scenario.network.balances.empty()
             ? fmt::format("# balances = {{ {} = 50 }}\n", names.toml_of(0))
             : "");
    return fmt::format(
        "{0}{1}\n# To say who pays and who mines, add a table for each round:\n"
        "# [[round]]\n"
        "# payments = [[{2}, {3}, 5], [{3}, {2}, 2.50]]\n"
        "# miner = {3}\n",
        above, text, names.toml_of(0), names.toml_of(1));
}

}  // namespace

Result<std::string> saved_scenario(const LoadedScenario& loaded) {
    const auto too_much = [](const Error& cause) {
        return unexpected(input_error("the scenario does not fit into one file: " + cause.what,
                                      "keep it together with the files that it names"));
    };
    Saved saved{loaded.scenario, loaded.inherited_idle};
    Scenario& scenario = saved.scenario;
    const std::vector<std::string> names = saved_names(loaded);
    if (auto done = save_network(saved, loaded, names); !done) return too_much(done.error());
    accept_longer_attack(scenario);
    drop_default_workload(scenario);
    if (!scenario.rounds.empty() && scenario.rounds.size() == scenario.workload.rounds)
        saved.leave_out({"workload.rounds"});
    const ParticipantLookup lookup{names};
    std::string text =
        "# A scenario for 'bezant simulate FILE'. docs/exercise.md explains it.\n" +
        with_hints(scenario_to_toml(scenario, lookup, saved.left_out), scenario, lookup);
    if (text.size() > toml_bytes_max) return too_much(oversized_file("it", toml_bytes_max));
    return text;
}

}  // namespace bezant::sim
