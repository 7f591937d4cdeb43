// SPDX-License-Identifier: Apache-2.0
#include "sim/engine/event_prefetch.hpp"

#include "core/base/prefetch.hpp"
#include "core/participant/prefetching.hpp"

namespace bezant::sim {
namespace {

/// Prefetches the list of payments in a message.
void prefetch_list_in(const Delivery& delivery) {
    const Message& message = std::get<MessageArrived>(delivery.event).message;
    if (const auto* inventory = std::get_if<Inventory>(&message))
        prefetch_line(inventory->payments.data());
    if (const auto* request = std::get_if<GetData>(&message))
        prefetch_line(request->payments.data());
}

}  // namespace

void EventPrefetch::take_steps() const {
    const auto coming = timeline_.coming();
    const auto before = [&](std::size_t steps_left, const auto& step) {
        const std::size_t at = steps_left * events_per_step;
        if (at >= coming.size()) return;
        const ParticipantId who = coming[at].order.destination();
        if (who != timeline_.world()) step(coming[at], who, machines_[who]);
    };
    // The checkers record each payment that reaches a participant.
    const auto received_by = [&](ParticipantId who, EventHint hint) -> const IndexSet* {
        if (hint.topic() != EventHint::Topic::payment || !checkers_) return nullptr;
        return &checkers_->delivery().transactions_of(who);
    };
    before(4, [&](const auto& event, ParticipantId who, const Machine& machine) {
        prefetch(&machine);
        prefetch(&timeline_.sequence_of(who));
        connections_.prefetch_table(who);
        timeline_.prefetch_entry(event.has_payload() ? event.slot : 0);
    });
    before(3, [&](const auto&, ParticipantId, const Machine& machine) {
        prefetch_line(machine.actor.get());
        if (machine.state != nullptr) prefetch_state(*machine.state);
    });
    before(2, [&](const auto& event, ParticipantId who, const Machine& machine) {
        if (machine.state == nullptr) return;
        if (prefetch_subject(*machine.state, event.hint))
            connections_.prefetch_entry({.who = who, .peer = event.hint.peer()});
        if (event.order.kind() != EventKind::message) return;
        prefetch_list_in(std::get<Delivery>(timeline_.content(event.slot)));
        if (const IndexSet* received = received_by(who, event.hint)) prefetch_line(received);
    });
    before(1, [&](const auto& event, ParticipantId who, const Machine& machine) {
        if (!event.hint.offers_payment() || machine.state == nullptr) return;
        prefetch_admission(*machine.state, event.hint);
        if (const IndexSet* received = received_by(who, event.hint)) received->prefetch_newest();
    });
}

}  // namespace bezant::sim
