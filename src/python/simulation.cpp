// SPDX-License-Identifier: Apache-2.0
#include "python/simulation.hpp"

#include <fmt/format.h>

#include <array>
#include <bit>
#include <cstdint>
#include <tuple>
#include <utility>
#include <vector>

#include "core/version/version.hpp"
#include "python/behaviour.hpp"
#include "python/interpreter.hpp"
#include "sim/results/chain_figures.hpp"
#include "sim/results/wording.hpp"
#include "study/report/models/model_run.hpp"
#include "study/report/tables/run_tables.hpp"

namespace bezant::python {

namespace {

/// The layout is in pickled runs, so it must stay.
struct PackedLink {
    std::uint32_t low;
    std::uint32_t high;
    std::int64_t latency_us;       ///< -1: not known
    sim::LinkBandwidth bandwidth;  ///< 0: unlimited
};
static_assert(sizeof(PackedLink) == 32 && std::endian::native == std::endian::little);

template <class Item>
py::bytes packed(const std::vector<Item>& items) {
    return {reinterpret_cast<const char*>(items.data()), items.size() * sizeof(Item)};
}

template <class Item, class Value>
py::bytes packed(const std::vector<Item>& items, Value Item::* member) {
    std::vector<Value> values;
    values.reserve(items.size());
    for (const Item& item : items) values.push_back(item.*member);
    return packed(values);
}

std::vector<PackedLink> links_of(const sim::Graph& graph) {
    std::vector<PackedLink> links;
    links.reserve(graph.edges().size());
    for (const auto [low, high] : graph.edges()) {
        const auto [latency, bandwidth] = graph.traits(links.size());
        links.push_back({low, high, latency ? latency->microseconds : -1,
                         bandwidth.value_or(sim::both_ways(0))});
    }
    return links;
}

/// Returns the network of a run as the arguments of bezant._graph.PackedNetwork, which explains
/// them. It makes no Python object for a link or a participant, so that every run can afford it.
py::dict packed_network(const report::ModelRun& run) {
    using pybind11::literals::operator""_a;
    using Bandwidth = sim::ParticipantBandwidth;
    sim::Topology network;
    std::vector<PackedLink> links;
    {
        const Unlocked unlocked;  // a million links take half a second
        network = run.network();
        links = links_of(network.graph);
    }
    const sim::ChainFigures start{run.scenario(), {}};
    return py::dict{"links"_a = packed(links),
                    "hash_shares"_a = packed(start.revenues, &sim::Revenue::hash_share),
                    "regions"_a = packed(network.regions),
                    "uploads"_a = packed(network.bandwidths, &Bandwidth::upload_bps),
                    "downloads"_a = packed(network.bandwidths, &Bandwidth::download_bps),
                    "hash_rates"_a = packed(network.hash_rates.weights),
                    "hash_rate_attribute"_a = text_of(network.hash_rates.attribute)};
}

}  // namespace

Simulation::Simulation(const Setup& setup, const py::object& callbacks, bool tables,
                       bool messages) {
    sim::OwnBehaviour own = behaviour_of(callbacks, control_);
    if (own.fork_choice && setup.loaded.scenario.network.signers > 0)
        throw Raised{input_error("a signed chain has no forks to choose from",
                                 "remove fork_choice, or set network.signers to 0")};
    own.pulse = [this] { pulse(); };
    work([&] {
        loaded_ = setup.loaded;
        loaded_.scenario.own = own;
        report::RunOptions options{
            .tables = tables || messages, .messages = messages, .charts = tables || messages};
        if (messages) {
            arrivals_ = {"arrivals.csv", {}};
            options.arrivals = [&text = arrivals_->text](std::string_view line) { text += line; };
        }
        run_ = report::make_run(loaded_, options);
    });
    if (!own.workload) return;
    if (ready_world().scenario().workload.kind != sim::WorkloadKind::stream)
        throw Raised{input_error("a workload needs a stream, and this run has rounds",
                                 "remove workload.kind, or choose another attack")};
    ready_world().add_observer(*control_);
}

Simulation::~Simulation() {
    control_->close(Control::finished);
    const Unlocked unlocked;
    run_.reset();
}

void Simulation::hold(bool has_workload) {
    sim::World& world = ready_world();
    world.hold(has_workload ? sim::World::Hold::workload : sim::World::Hold::run);
    if (!world.scenario().own.workload) world.add_observer(*control_);
}

std::optional<sim::Sentence> Simulation::run_for(std::int64_t count_us, const py::object& tick) {
    sim::World& world = ready_world();
    std::optional<sim::Sentence> error;
    work(
        [&] {
            if (const auto done = world.run_for(microseconds(count_us)); !done)
                error = sim::sentence("{}: {}", done.error().check, done.error().detail);
        },
        tick);
    return error;
}

void Simulation::finish(const py::object& tick) {
    need_ready();
    if (sim::World* world = run_->world()) world->hold(sim::World::Hold::none);
    try {
        work([&] { outcome_ = run_->finish({}); }, tick);
    } catch (...) {
        enter(State::broken);
        throw;
    }
    enter(State::finished);
}

py::bytes Simulation::table_so_far(const std::string& name) {
    if (state_ != State::finished) need_ready();
    if (name == "arrivals") {
        CHECK(arrivals_, "the caller has asked for messages");
        return arrivals_->text;
    }
    const sim::World& world = *run_->world();
    report::RunTables* tables = run_->run_tables();
    CHECK(tables != nullptr, "a World has tables");
    report::Table table;
    work([&] {
        table = tables->table_so_far(name, world, report::People{world, loaded_.topology.labels});
    });
    return table.text;
}

py::dict Simulation::tables() {
    const report::ModelRun& run = finished();
    std::vector<report::Table> tables;
    work([&] { tables = run.tables(); });
    if (arrivals_) tables.push_back(*arrivals_);
    py::dict all;
    for (const auto& [name, text] : tables) all[py::str{name}] = py::bytes{text};
    return all;
}

py::dict Simulation::network() const { return packed_network(finished()); }

py::str Simulation::summary_json() const {
    return text_of(finished().summary_json(program_version(),
                                           std::chrono::duration<double>(worked_).count(),
                                           sim::warnings_of(loaded_)));
}

std::vector<sim::Sentence> Simulation::deviations() const {
    std::vector<sim::Sentence> warnings;
    for (const sim::Deviation& each : outcome_.deviations) warnings.push_back(each.warning);
    return warnings;
}

py::list Simulation::charts() {
    const report::ModelRun& run = finished();
    std::vector<std::array<std::string, 3>> charts;
    work([&] {
        for (const report::Chart& chart : run.charts())
            charts.push_back({chart.name, chart.caption, report::svg_file(chart)});
    });
    return py::cast(charts);
}

void Simulation::work(const std::function<void()>& action, const py::object& tick) {
    const State before = state_;
    const auto started = Clock::now();
    enter(State::busy);
    tick_ = &tick;
    try {
        const Unlocked unlocked;
        action();
    } catch (const std::exception&) {
        enter(std::exchange(is_ticking_, false) ? before : State::broken);
        throw;
    }
    worked_ += Clock::now() - started;
    enter(before);
}

void Simulation::pulse() {
    constexpr std::chrono::milliseconds interval{50};
    if (Clock::now() < next_tick_) return;
    const Locked lock;
    is_ticking_ = true;
    if (PyErr_CheckSignals() != 0) throw py::error_already_set{};
    if (!tick_->is_none())
        call(*tick_, run_->progress().share,
             run_->world() != nullptr ? run_->world()->elapsed().microseconds : 0);
    is_ticking_ = false;
    next_tick_ = Clock::now() + interval;
}

void Simulation::enter(State state) {
    state_ = state;
    if (state == State::ready) return control_->open(run_ ? run_->world() : nullptr);
    control_->close(state == State::busy       ? Control::busy
                    : state == State::finished ? Control::finished
                                               : Control::broken);
}

void Simulation::need_ready() const {
    // While a workload acts, the access is open though the run is busy.
    if (state_ == State::busy) throw Raised{usage_error(std::string{Control::busy})};
    if (state_ != State::ready) std::ignore = control_->world();
}

sim::World& Simulation::ready_world() const {
    need_ready();
    return control_->world();
}

const report::ModelRun& Simulation::finished() const {
    CHECK(state_ == State::finished, "the package asks for results after the end");
    return *run_;
}

void bind_simulation(py::module_& module) {
    py::class_<Simulation>(module, "Simulation")
        .def(py::init<const Setup&, const py::object&, bool, bool>())
        .def("control", &Simulation::control)
        .def("hold", &Simulation::hold)
        .def("run_for", &Simulation::run_for)
        .def("finish", &Simulation::finish)
        .def("table_so_far", &Simulation::table_so_far)
        .def("tables", &Simulation::tables)
        .def("network", &Simulation::network)
        .def("error", [](const Simulation& self) { return self.result().error; })
        .def("failure", &Simulation::failure)
        .def("attack_detail", &Simulation::attack_detail)
        .def("deviations", &Simulation::deviations)
        .def("summary_json", &Simulation::summary_json)
        .def("charts", &Simulation::charts);
    py::class_<sim::Sentence>(module, "Sentence")
        .def("with_names", [](const sim::Sentence& self, const std::vector<std::string>& names) {
            return self.with_names(names);
        });
}

}  // namespace bezant::python
