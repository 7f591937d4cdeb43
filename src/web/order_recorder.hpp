// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "sim/workload/order.hpp"
#include "sim/world.hpp"
#include "study/report/people.hpp"
#include "web/recorder.hpp"

namespace bezant::web {

/// The kind and the number of the scenario's table that has an order.
using OrderPlace = std::pair<sim::OrderSource, std::size_t>;

/// Records what came of the visitor's orders, and which orders are possible at each moment.
class OrderRecorder final : public sim::Observer {
public:
    /// `orders` has the places of the page's `actions`. The other arguments must outlive this.
    OrderRecorder(Recorder& recorder, const sim::World& world, const report::People& people,
                  std::vector<OrderPlace> orders);

    /// Records the possible orders that have changed. To be called after each step of the world.
    void update();

    void started(const sim::ObservedWorld& world, sim::ParticipantId who) override;
    void stopped(const sim::ObservedWorld& world, sim::ParticipantId who) override;
    void connection_changed(const sim::ObservedWorld& world, sim::ParticipantId one,
                            sim::ParticipantId other, bool is_open) override;
    void miner_changed(const sim::ObservedWorld& world, sim::ParticipantId who) override;
    void noticed(const sim::ObservedWorld& world, sim::ParticipantId who,
                 const Notice& notice) override;
    void fault(const sim::ObservedWorld& world, const sim::FaultEvent& event) override;
    void order_result(const sim::ObservedWorld& world, const sim::OrderResult& result) override;

private:
    /// Returns the index among the page's `actions`; nothing for an order of the scenario.
    [[nodiscard]] std::optional<std::size_t> action_at(OrderPlace place) const;
    [[nodiscard]] page::PossibleOrders possible_orders(sim::ParticipantId who) const;

    Recorder& recorder_;
    const sim::World& world_;
    const report::People& people_;
    std::vector<OrderPlace> orders_;
    std::set<sim::ParticipantId> touched_;  ///< those whose possible orders may have changed
    std::vector<json::value> recorded_;     ///< the last possible orders, by participant
    bool has_cuts_ = false;                 ///< as it was last recorded
};

}  // namespace bezant::web
