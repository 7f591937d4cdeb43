// SPDX-License-Identifier: Apache-2.0
#include "python/setup.hpp"

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "python/interpreter.hpp"
#include "sim/attacks/strategies/strategists.hpp"
#include "sim/scenario/exercise/participant_lookup.hpp"
#include "sim/scenario/scenario_keys.hpp"
#include "system/files.hpp"
#include "web/run_loader.hpp"

namespace bezant::python {

namespace {

Setup load(std::string scenario, std::vector<std::string> settings,
           const std::map<std::string, std::string>& files, bool is_steered) {
    const Unlocked unlocked;
    Setup setup{
        .choice = web::flags_of({.scenario = std::move(scenario), .settings = std::move(settings)}),
        .files = {},
        .loaded = {}};
    if (is_steered) setup.choice.runner = sim::Runner::program;
    for (const auto& [name, text] : files) setup.files[name] = Bytes{text.begin(), text.end()};
    setup.loaded = or_raise(sim::load_scenario(
        setup.choice, {.files = web::reader_with(setup.files, system::read_named_file)}));
    return setup;
}

py::list warnings_of(const Setup& setup) {
    py::list all;
    for (const std::string& remark : setup.loaded.remarks) all.append(text_of(remark));
    for (const std::string& warning : sim::warnings_of(setup.loaded)) all.append(text_of(warning));
    return all;
}

/// Returns the type of each key, such as "duration" for "link.latency" and for "fault.at".
std::map<std::string, std::string> key_types() {
    std::map<std::string, std::string> types;
    for (const sim::KeyEntry& entry : sim::key_entries()) types.emplace(entry.path, entry.type);
    sim::Scenario any;
    sim::for_each_table(any, [&](std::string_view table, const auto& entries, auto& /*items*/) {
        for (const auto& entry : entries)
            types.emplace(std::string{table}.append(".").append(entry.path), entry.type);
    });
    return types;
}

}  // namespace

void bind_setup(py::module_& module) {
    module.def("key_types", &key_types);
    py::class_<Setup>(module, "Setup")
        .def(py::init(&load))
        .def("warnings", &warnings_of)
        .def("seed", [](const Setup& self) { return self.loaded.scenario.seed; })
        .def("names",
             [](const Setup& self) {
                 return sim::labels_of(self.loaded.scenario.participants,
                                       self.loaded.topology.labels);
             })
        .def("is_relay",
             [](const Setup& self) { return self.loaded.scenario.model == sim::Model::relay; })
        .def("attackers",
             [](const Setup& self) { return sim::attackers_of(self.loaded.scenario.attack); })
        .def("attackers_share",
             [](const Setup& self) {
                 return static_cast<double>(
                            sim::strategists_shares(self.loaded.scenario.attack).front().share) /
                        sim::one_million;
             })
        .def("has_mining_strategy", [](const Setup& self) {
            return sim::is_mining_strategy(self.loaded.scenario.attack.kind);
        });
}

}  // namespace bezant::python
