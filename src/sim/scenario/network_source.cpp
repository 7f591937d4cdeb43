// SPDX-License-Identifier: Apache-2.0
#include "sim/scenario/network_source.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <span>
#include <utility>

#include "core/base/random.hpp"
#include "core/text/toml_reader.hpp"
#include "sim/mining/hash_rate.hpp"
#include "sim/results/wording.hpp"
#include "sim/scenario/resolved_network.hpp"
#include "sim/scenario_file.hpp"
#include "sim/topology/connectivity.hpp"
#include "sim/topology/edge_list.hpp"
#include "sim/topology/topology_spec.hpp"
#include "sim/topology/topology_text.hpp"

namespace bezant::sim {

namespace {

/// Returns the text of a file that a scenario names: from its own [files], from the reader, or of
/// the built-in file of that name. `what` is the kind of file, for errors.
Result<std::string> named_text(LoadedScenario& loaded, const FileReader& files,
                               const std::string& name, const std::string& folder,
                               const std::string& what, std::size_t bytes_max) {
    const auto& inside = loaded.scenario.files;
    if (inside.contains(name)) return inside.at(name);
    const auto path = path_from(folder, name);
    const auto bytes = files(path, bytes_max);
    if (bytes) {
        std::string text{bytes->begin(), bytes->end()};
        loaded.outside_files[name] =
            text.size() <= toml_bytes_max ? std::optional{text} : std::nullopt;
        return text;
    }
    const Error& error = bytes.error();
    const auto built_in = built_in_file(name);
    if (built_in && (error.kind == ErrorKind::missing || error.kind == ErrorKind::forbidden))
        return std::string{*built_in};
    if (error.kind != ErrorKind::missing)
        return unexpected(file_problem(error, fmt::format("name a {} file", what)));
    std::string advice = "give the name of a file";
    if (what == "network") {
        advice = "name a file, or one of these generators:";
        for (const auto& help : generator_help()) advice += fmt::format(" {}", help.example);
    }
    return unexpected(input_error(fmt::format("there is no {} file '{}'", what, path), advice));
}

Result<Topology> generated(const Scenario& scenario, const std::optional<RegionModel>& regions) {
    Random random = Random{scenario.seed}.stream("topology");
    auto made = topology_from_spec(scenario.topology.generator, scenario.participants, random,
                                   regions ? &*regions : nullptr);
    if (!made) return unexpected(input_error(describe(made.error(), "topology")));
    return *std::move(made);
}

Result<Topology> listed(std::span<const AdjacencyRow> rows, const std::string& source) {
    auto read = topology_from_adjacency(rows, {.are_numbers_names = true});
    if (!read) return unexpected(input_error(describe(read.error(), source)));
    if (const auto whole = check_connected(read->graph, read->labels); !whole)
        return unexpected(input_error(describe(whole.error(), source)));
    return *std::move(read);
}

}  // namespace

Result<void> read_regions(LoadedScenario& loaded, const FileReader& files,
                          const std::string& folder, Sha256& texts) {
    const Scenario& scenario = loaded.scenario;
    const bool has_regions = scenario.model == Model::relay ||
                             scenario.topology.generator == "geographic" ||
                             !loaded.topology.regions.empty();
    if (loaded.regions || !has_regions) return {};
    const std::string& name = scenario.topology.regions;
    const auto text = named_text(loaded, files, name, folder, "regions", toml_bytes_max);
    if (!text) return unexpected(text.error());
    texts.update(as_bytes(*text));
    auto read = regions_from_toml(*text, name);
    if (!read) return unexpected(read.error());
    loaded.regions = *std::move(read);
    return {};
}

Result<Topology> make_network(LoadedScenario& loaded, const FileReader& files,
                              const std::string& folder, Sha256& texts) {
    const TopologySettings& settings = loaded.scenario.topology;
    if (!settings.generator.empty()) return generated(loaded.scenario, loaded.regions);
    if (!settings.neighbours.empty()) return listed(settings.neighbours, loaded.network_source);
    const auto text =
        named_text(loaded, files, settings.file, folder, "network", edge_list_bytes_max);
    if (!text) return unexpected(text.error());
    texts.update(as_bytes(*text));
    auto read = topology_from_text(*text, {.latency = settings.latency_attribute,
                                           .bandwidth = settings.bandwidth_attribute,
                                           .hash_rate = settings.hash_rate_attribute,
                                           .largest_part = settings.largest_part});
    if (!read) return unexpected(input_error(describe(read.error(), settings.file)));
    return *std::move(read);
}

Result<void> check_regions(LoadedScenario& loaded) {
    const auto& regions = loaded.topology.regions;
    const std::size_t count = loaded.regions ? loaded.regions->regions.size() : SIZE_MAX;
    const auto beyond =
        std::ranges::find_if(regions, [count](std::uint32_t region) { return region >= count; });
    if (beyond == regions.end() || !needs_regions(loaded.topology, loaded.scenario)) return {};
    if (loaded.scenario.model == Model::ledger) {
        loaded.doubts.push_back(
            fmt::format("region_number is not read: topology.regions has no region {}", *beyond));
        loaded.topology.regions.clear();
        return {};
    }
    return unexpected(
        input_error(fmt::format("{}: a participant is in region {}, but {} has regions 0 to {}",
                                loaded.scenario.topology.file, *beyond,
                                loaded.scenario.topology.regions, count - 1),
                    "set topology.regions to the file with which the network was made"));
}

Result<void> check_network_size(const Scenario& scenario, const Topology& topology) {
    const std::uint32_t nodes = topology.graph.node_count();
    if (nodes == scenario.participants) return {};
    return unexpected(Error{.what = fmt::format("the network has {} participants, the scenario {}",
                                                nodes, scenario.participants),
                            .advice = "change the number of participants, or the topology",
                            .key = "participants"});
}

Result<void> check_cut_links(const Scenario& scenario, const Topology& topology) {
    const std::uint32_t nodes = topology.graph.node_count();
    for (std::size_t i = 0; i < scenario.faults.size(); ++i) {
        const Fault& fault = scenario.faults[i];
        if (!fault.neighbour || fault.participants.empty()) continue;
        const auto [one, other] = std::pair{fault.participants.front(), *fault.neighbour};
        if (one >= nodes || other >= nodes || topology.graph.has_edge(one, other)) continue;
        return unexpected(Error{
            .what = fmt::format("there is no link between participants {} and {}",
                                label_of(topology.labels, one), label_of(topology.labels, other)),
            .advice = "name two participants that are linked",
            .key = fmt::format("fault[{}].neighbour", i)});
    }
    return {};
}

Result<void> take_hash_rates(LoadedScenario& loaded) {
    const std::span<const std::uint64_t> weights = loaded.topology.hash_rates.weights;
    if (weights.empty()) return {};
    MiningSettings& mining = loaded.scenario.mining;
    const std::string& file = loaded.scenario.topology.file;
    const std::vector<std::uint32_t> miners = miners_of(loaded.scenario);
    const auto mining_count = static_cast<std::size_t>(
        std::ranges::count_if(miners, [&](std::uint32_t who) { return weights[who] > 0; }));
    if (mining_count == 0) {
        return unexpected(
            Error{.what = fmt::format("{} gives no hash rate to the {}{}", file,
                                      mining.named_miners.empty() ? "first " : "",
                                      counted(miners.size(), "participant")),
                  .advice = fmt::format("set it to {}, so that all may mine", weights.size()),
                  .key = "mining.miners"});
    }
    const auto without = static_cast<std::size_t>(std::ranges::count(weights, 0U));
    if (const std::size_t others = weights.size() - without - mining_count; others > 0) {
        loaded.doubts.push_back(fmt::format(
            "mining.miners = {} drops the hash rates that {} gives to {}", miners.size(), file,
            counted(others,
                    mining.named_miners.empty() ? "later participant" : "other participant")));
    }
    mining.weights.assign(weights.begin(), weights.end());
    mining.shares.clear();
    return {};
}

std::vector<IdleKey> keys_idle_by_file(const LoadedScenario& loaded) {
    constexpr std::string_view own_rates =
        "topology.hash_rate_attribute gives every participant its hash rate";
    const Scenario& scenario = loaded.scenario;
    std::vector<IdleKey> idle;
    if (!scenario.mining.weights.empty())
        idle = {{"mining.shares", own_rates}, {"mining.law", own_rates}};
    if (scenario.topology.largest_part && !loaded.topology.is_part)
        idle.push_back({"topology.largest_part", "the network is connected"});
    std::erase_if(idle, [&given = scenario.keys_given](const IdleKey& key) {
        return std::ranges::find(given, key.key) == given.end();
    });
    return idle;
}

}  // namespace bezant::sim
