// SPDX-License-Identifier: Apache-2.0
#include "python/behaviour.hpp"

#include <optional>
#include <utility>

namespace bezant::python {

namespace {

constexpr unsigned race_actions = std::to_underlying(sim::RaceAction::wait) + 1;

sim::OwnStrategy strategy_of(py::object function) {
    return [shared = share(std::move(function))](const sim::RaceStanding& standing, Duration at) {
        const Locked lock;
        return action_of(call(*shared, fields_of_race(standing), at.microseconds).cast<unsigned>(),
                         standing.state);
    };
}

auto fork_choice_of(py::object function) {
    return [shared = share(std::move(function))](const sim::World& world, sim::ParticipantId who,
                                                 BlockIndex candidate, BlockIndex tip) {
        const BlockTree& blocks = world.archive().blocks();
        const Locked lock;
        return call(*shared, who, world.elapsed().microseconds, fields_of_block(world, tip),
                    fields_of_block(world, candidate),
                    blocks[blocks.fork_point(tip, candidate)].height.value)
            .cast<bool>();
    };
}

auto workload_of(py::object function, std::shared_ptr<Control> control) {
    return [shared = share(std::move(function)), control = std::move(control)](sim::World& world) {
        const Locked lock;
        const std::unique_ptr<Control, void (*)(Control*)> opened{
            control.get(), [](Control* each) { each->close(Control::busy); }};
        opened->open(&world);
        return call(*shared, control)
            .cast<std::optional<std::int64_t>>()
            .transform([](std::int64_t count) { return microseconds(count); });
    };
}

}  // namespace

sim::OwnBehaviour behaviour_of(const py::object& callbacks,
                               const std::shared_ptr<Control>& control) {
    sim::OwnBehaviour own;
    for (auto& [who, function] :
         callbacks.attr("strategies").cast<std::map<std::uint32_t, py::object>>())
        own.strategies[who] = strategy_of(function);
    if (const py::object function = callbacks.attr("fork_choice"); !function.is_none())
        own.fork_choice = fork_choice_of(function);
    if (const py::object function = callbacks.attr("workload"); !function.is_none())
        own.workload = workload_of(function, control);
    return own;
}

py::tuple fields_of_race(const sim::RaceStanding& standing) {
    const sim::RaceState& state = standing.state;
    unsigned possible = 0;
    for (unsigned action = 0; action < race_actions; ++action)
        if (is_possible(static_cast<sim::RaceAction>(action), state)) possible |= 1U << action;
    return py::make_tuple(state.ours, state.theirs, static_cast<unsigned>(state.fork),
                          standing.settled, standing.won, possible);
}

sim::RaceAction action_of(unsigned number, const sim::RaceState& state) {
    CHECK(number < race_actions && is_possible(static_cast<sim::RaceAction>(number), state),
          "the package has checked the action");
    return static_cast<sim::RaceAction>(number);
}

}  // namespace bezant::python
