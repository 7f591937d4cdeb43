// SPDX-License-Identifier: Apache-2.0
#include "web/order_recorder.hpp"

#include <algorithm>

#include "sim/workload/possible_orders.hpp"

namespace bezant::web {

OrderRecorder::OrderRecorder(Recorder& recorder, const sim::World& world,
                             const report::People& people, std::vector<OrderPlace> orders)
    : recorder_(recorder),
      world_(world),
      people_(people),
      orders_(std::move(orders)),
      recorded_(world.size()) {}

void OrderRecorder::update() {
    for (const sim::ParticipantId who : std::exchange(touched_, {})) {
        json::value possible = page_json(possible_orders(who));
        if (possible == recorded_[who]) continue;
        recorder_.add(page::OrdersEvent{.who = who, .orders = {possible}});
        recorded_[who] = std::move(possible);
    }
    if (std::exchange(has_cuts_, world_.has_cuts()) != world_.has_cuts())
        recorder_.add(page::CutsEvent{.has_cuts = has_cuts_});
}

page::PossibleOrders OrderRecorder::possible_orders(sim::ParticipantId who) const {
    const sim::PossibleOrders possible = world_.possible_orders(who);
    page::PossibleOrders named{possible.payable, people_.named(possible.limit), possible.can_mine};
    for (const sim::LinkChoice& link : possible.links)
        named.links.push_back({link.neighbour, people_.named(link.obstacle), link.can_be_mended});
    return named;
}

void OrderRecorder::started(const sim::ObservedWorld& /*world*/, sim::ParticipantId who) {
    const auto neighbours = world_.graph().neighbours(who);
    touched_.insert(neighbours.begin(), neighbours.end());
    touched_.insert(who);
}

void OrderRecorder::stopped(const sim::ObservedWorld& world, sim::ParticipantId who) {
    started(world, who);
}

void OrderRecorder::connection_changed(const sim::ObservedWorld& /*world*/, sim::ParticipantId one,
                                       sim::ParticipantId other, bool /*is_open*/) {
    touched_.insert({one, other});
}

void OrderRecorder::miner_changed(const sim::ObservedWorld& /*world*/, sim::ParticipantId who) {
    touched_.insert(who);
}

void OrderRecorder::noticed(const sim::ObservedWorld& /*world*/, sim::ParticipantId who,
                            const Notice& notice) {
    const Participant* participant = world_.participant(who);
    const auto* accepted = std::get_if<PaymentAccepted>(&notice);
    const bool is_own = accepted != nullptr && participant != nullptr &&
                        participant->wallet().is_party_to(
                            world_.archive().transactions()[accepted->payment].transaction);
    if (is_own || std::holds_alternative<TipMoved>(notice) ||
        std::holds_alternative<BlockMined>(notice))
        touched_.insert(who);
}

void OrderRecorder::fault(const sim::ObservedWorld& /*world*/, const sim::FaultEvent& event) {
    using enum sim::FaultEvent::Kind;
    touched_.insert(event.participants.begin(), event.participants.end());
    if (event.kind == partition || event.kind == heal || event.participants.empty())
        for (sim::ParticipantId who = 0; who < world_.size(); ++who) touched_.insert(who);
    for (const std::size_t table : event.ended)
        if (const auto action = action_at({sim::OrderSource::fault, table}))
            recorder_.add(page::RepairEvent{.action = *action});
}

void OrderRecorder::order_result(const sim::ObservedWorld& /*world*/,
                                 const sim::OrderResult& result) {
    if (const auto action = action_at({result.order.source, result.order.table})) {
        recorder_.add(page::ActionResult{.action = *action,
                                         .is_done = !result.refusal,
                                         .detail = people_.named(result_text(result))});
    }
}

std::optional<std::size_t> OrderRecorder::action_at(OrderPlace place) const {
    const auto found = std::ranges::find(orders_, place);
    if (found == orders_.end()) return std::nullopt;
    return static_cast<std::size_t>(found - orders_.begin());
}

}  // namespace bezant::web
