// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "python/control.hpp"
#include "python/setup.hpp"
#include "study/sweep/run.hpp"

namespace bezant::python {

/// A run that works without the interpreter's lock. It refuses a second user while it works, and
/// every user after an exception has left it half way through an event.
class Simulation {
public:
    /// `callbacks` is a bezant._behaviour.Callbacks.
    Simulation(const Setup& setup, const py::object& callbacks, bool tables, bool messages);
    Simulation(const Simulation&) = delete;
    Simulation& operator=(const Simulation&) = delete;
    ~Simulation();

    [[nodiscard]] const std::shared_ptr<Control>& control() const { return control_; }
    /// Keeps the run from ending before `finish`; with `has_workload`, its workload too.
    void hold(bool has_workload);

    // These call `tick` with the run's progress some times a second, and let signals be handled.

    /// Returns what went wrong, if anything did.
    [[nodiscard]] std::optional<sim::Sentence> run_for(std::int64_t count_us,
                                                       const py::object& tick);
    void finish(const py::object& tick);

    /// Returns "blocks", "payments" or "participants" of a world with tables, or "arrivals" of one
    /// with messages.
    [[nodiscard]] py::bytes table_so_far(const std::string& name);
    // Only after `finish`
    [[nodiscard]] py::dict tables();
    [[nodiscard]] py::dict network() const;
    [[nodiscard]] sweep::RunResult result() const { return sweep::result_of(finished(), outcome_); }
    [[nodiscard]] sim::Sentence failure() const { return outcome_.error; }
    [[nodiscard]] sim::Sentence attack_detail() const {
        return outcome_.attack ? outcome_.attack->detail : sim::Sentence{};
    }
    [[nodiscard]] py::str summary_json() const;
    /// Returns the warnings of the deviations.
    [[nodiscard]] std::vector<sim::Sentence> deviations() const;
    [[nodiscard]] py::list charts();

private:
    using Clock = std::chrono::steady_clock;
    enum class State : std::uint8_t { ready, busy, finished, broken };

    /// Does this without the lock. An exception of `tick` leaves the state as it was.
    void work(const std::function<void()>& action, const py::object& tick = py::none{});
    void pulse();
    void enter(State state);
    void need_ready() const;
    [[nodiscard]] sim::World& ready_world() const;
    [[nodiscard]] const report::ModelRun& finished() const;

    std::shared_ptr<Control> control_ = std::make_shared<Control>();
    sim::LoadedScenario loaded_;
    std::optional<report::Table> arrivals_;
    std::unique_ptr<report::ModelRun> run_;
    report::RunOutcome outcome_;
    State state_ = State::ready;
    const py::object* tick_ = nullptr;
    bool is_ticking_ = false;
    Clock::time_point next_tick_;
    Clock::duration worked_{};
};

}  // namespace bezant::python
