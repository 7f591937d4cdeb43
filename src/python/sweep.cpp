// SPDX-License-Identifier: Apache-2.0
#include "study/sweep/sweep.hpp"

#include <algorithm>
#include <exception>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/version/version.hpp"
#include "python/simulation.hpp"
#include "study/sweep/missing_measures.hpp"
#include "study/sweep/parallel.hpp"
#include "study/sweep/plan_file.hpp"

namespace bezant::python {

namespace {

/// Removes from the settings of a cell those that are not the scenario's, and returns their values.
py::dict take_own_keys(const sweep::Plan& plan, std::uint32_t cell,
                       std::vector<std::string>& settings) {
    py::dict labels;
    for (std::size_t i = 0; i < plan.keys.size(); ++i) {
        const std::string& key = plan.keys[i];
        if (!sweep::is_own_key(key) || !plan.cells[cell][i].is_set) continue;
        labels[py::str(key)] = plan.cells[cell][i].stored;
        std::erase_if(settings,
                      [&](const std::string& each) { return each.starts_with(key + '='); });
    }
    return labels;
}

/// Lets a bezant._sweep.Runner load and do the runs of a sweep. Its first exception interrupts the
/// sweep.
class Runs {
public:
    explicit Runs(py::object runner) : runner_(std::move(runner)) {}

    Result<sweep::PreparedRun> prepare(const sweep::Plan& plan, std::uint32_t cell,
                                       std::int64_t seed) {
        Result<sweep::PreparedRun> run = unexpected(as_kind(ErrorKind::interrupted, {}));
        guarded([&] {
            std::vector<std::string> settings = sweep::choice_of(plan, cell, seed).settings;
            const py::dict labels = take_own_keys(plan, cell, settings);
            py::object loaded = call(runner_.attr("load"), settings, seed, labels);
            if (py::isinstance<py::str>(loaded)) {
                run = unexpected(input_error(loaded.cast<std::string>()));
                return;
            }
            run = sweep::prepared_run_of(loaded.attr("setup").cast<const Setup&>().loaded);
            const auto fingerprint = call(runner_.attr("fingerprint"), labels).cast<std::string>();
            if (!fingerprint.empty()) {
                run->source =
                    Sha256{}.update(run->source.view()).update(as_bytes(fingerprint)).finish();
            }
            run->runner = [this, shared = share(std::move(loaded))] { return result_of(*shared); };
        });
        return run;
    }

    void report(const sweep::Progress& progress) {
        guarded([&] { call(runner_.attr("report"), progress.runs, progress.runs_total); });
    }

    void rethrow() const {
        if (thrown_) std::rethrow_exception(thrown_);
    }

private:
    std::optional<sweep::RunResult> result_of(const py::object& loaded) {
        std::optional<sweep::RunResult> result;
        guarded([&] {
            const py::tuple done = call(runner_.attr("run"), loaded);
            sweep::RunResult whole = done[0].cast<const Simulation&>().result();
            for (auto& [name, value] : done[1].cast<std::vector<std::pair<std::string, double>>>())
                whole.measures.push_back({std::move(name), value});
            result = std::move(whole);
        });
        return result;
    }

    template <class Action>
    void guarded(const Action& action) {
        const Locked lock;
        try {
            if (!thrown_) action();
        } catch (const std::exception&) {
            if (!thrown_) thrown_ = std::current_exception();
        }
    }

    py::object runner_;
    std::exception_ptr thrown_;  ///< guarded by the interpreter's lock
};

/// Returns the warnings.
py::list carry_out(const std::string& plan, const std::vector<std::string>& own_measures,
                   std::string folder, std::optional<unsigned> threads, py::object runner) {
    Runs runs{std::move(runner)};
    std::vector<std::string> warnings;
    sweep::Task task{.plan = or_raise(sweep::plan_from_toml(plan, "the sweep")),
                     .prepare = std::bind_front(&Runs::prepare, &runs),
                     .folder = std::move(folder),
                     .version = std::string{program_version()},
                     .threads = threads.value_or(sweep::default_threads()),
                     .report = std::bind_front(&Runs::report, &runs),
                     .warn = [&](const std::string& warning) { warnings.push_back(warning); },
                     .source = {.command = "bezant.sweep in Python", .plan = plan}};
    task.plan.measures.insert(task.plan.measures.end(), own_measures.begin(), own_measures.end());
    auto outcome = [&] {
        const Unlocked unlocked;
        return sweep::carry_out(task, nullptr);
    }();
    runs.rethrow();
    const sweep::SweepResult result = or_raise(std::move(outcome));
    if (const auto measured = sweep::check_measures(result.results); !measured)
        warnings.push_back(to_text(measured.error()));
    for (std::string& warning : sweep::measure_warnings(task.plan, result.results))
        warnings.push_back(std::move(warning));
    for (std::string& warning : sweep::deviation_warnings(task.plan, result.results.remarks))
        warnings.push_back(std::move(warning));
    if (result.version != task.version)
        warnings.push_back("nothing was run: the folder holds the finished runs of Bezant " +
                           result.version);
    py::list all;
    for (const std::string& warning : warnings) all.append(text_of(warning));
    return all;
}

}  // namespace

void bind_sweep(py::module_& module) {
    module.def("sweep", &carry_out);
    module.def("is_scenario_key", [](const std::string& key) {
        const auto keys = sim::scenario_keys();
        return std::ranges::find(keys, key, &sim::ScenarioKey::path) != keys.end();
    });
}

}  // namespace bezant::python
