// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "python/interpreter.hpp"
#include "sim/world.hpp"

namespace bezant::python {

/// Python's access to a world. It is open only between two events of that world.
class Control final : public sim::Observer {
public:
    /// What became of an order: the id of its payment, or why there is none.
    struct Answer {
        std::string payment{};
        std::string refusal{};
    };

    // Why the access is closed
    static constexpr std::string_view busy =
        "this world is in the middle of a step; use it between its steps";
    static constexpr std::string_view finished =
        "this world has ended; look at the results of its run, or make a new one";
    static constexpr std::string_view broken = "an exception has ended this world; make a new one";

    // Both need the interpreter's lock.
    void open(sim::World* world) { world_ = world; }
    void close(std::string_view why) {
        world_ = nullptr;
        why_closed_ = why;
    }
    /// Raises an error if the access is closed.
    [[nodiscard]] sim::World& world() const;

    /// Orders a payment, and returns the number of the order.
    std::uint64_t pay(sim::ParticipantId payer, sim::ParticipantId payee, Amount amount,
                      Amount fee);
    /// Returns the answer to an order and forgets it; nothing while there is none.
    [[nodiscard]] std::optional<Answer> take_answer(std::uint64_t order);

    void noticed(const sim::ObservedWorld& world, sim::ParticipantId who,
                 const Notice& notice) override;

private:
    sim::World* world_ = nullptr;
    std::string_view why_closed_ = busy;
    std::map<std::uint64_t, std::optional<Answer>> orders_;
};

/// Returns the fields of bezant.Block.
[[nodiscard]] py::dict fields_of_block(const sim::World& world, BlockIndex block);

}  // namespace bezant::python
