// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>

#include "sim/engine/engine.hpp"
#include "sim/mining/miner_rates.hpp"
#include "sim/scenario.hpp"
#include "sim/workload/order.hpp"
#include "sim/workload/possible_orders.hpp"
#include "sim/workload/workload.hpp"

namespace bezant::sim {

/// Carries out the user's orders to pay and to mine, and reports exactly one result for each.
class UserActions {
public:
    /// All arguments must outlive this.
    UserActions(const Scenario& scenario, Engine& engine, const MinerRates& rates,
                WorkloadHost& host)
        : scenario_(scenario), engine_(engine), rates_(rates), host_(host) {}

    /// Schedules the scenario's [[action]] tables. To be called once, before the first event.
    void begin();

    /// Gives the order of the table with this number; an ActionDue is due.
    void perform(std::size_t number);

    /// Lets a wallet make the payment of an order after a delay. Returns the number of its
    /// PayOrder.
    std::uint64_t pay(const Order& order, Duration after);

    /// Lets the participant of an order mine until it has found a block.
    void mine(const Order& order);

    /// The same for a program, which gets no result. Returns false if the participant cannot mine.
    bool mine(ParticipantId who);

    [[nodiscard]] bool is_mining(ParticipantId who) const { return miners_.contains(who); }

    /// Returns what an [[action]] of a participant could do now. An attacker follows its own plan,
    /// so nothing is possible for it. Takes time in proportion to its coins and its mempool.
    [[nodiscard]] PossibleOrders possible_for(ParticipantId who) const;

    /// Learns of the blocks that were found, and of the wallets' answers.
    void noticed(ParticipantId who, const Notice& notice);

    /// Reports the result of a payment whose PayOrder was handled or dropped, if it is the user's.
    void order_ended(std::uint64_t number);

    /// Keeps those mining whom the workload has switched off with all others. To be called after
    /// each event; cheap.
    void update() {
        if (!miners_.empty()) keep_mining();
    }

    /// Whether an action is still to come, a payment of one has had no time to spread, or somebody
    /// still mines for an order.
    [[nodiscard]] bool any_to_come() const { return to_come_ > 0 || !miners_.empty(); }

private:
    void schedule(std::size_t number, Duration after);
    [[nodiscard]] OrderResult hand_over(const Order& order);
    [[nodiscard]] std::optional<OrderRefusal> obstacle_to_mining(ParticipantId who) const;
    void start_miner(ParticipantId who, std::optional<Order> order);
    void end_mining(const OrderResult& result);
    void keep_mining();

    const Scenario& scenario_;
    Engine& engine_;
    const MinerRates& rates_;
    WorkloadHost& host_;
    std::size_t to_come_ = 0;                        ///< the ActionDue events that are scheduled
    std::map<std::uint64_t, OrderResult> payments_;  ///< those under way, by their PayOrder
    /// Those that mine until they find a block, and their orders; nothing for a program's.
    std::map<ParticipantId, std::optional<Order>> miners_;
    std::uint64_t stops_seen_ = 0;  ///< Engine::mining_stops after the last event
};

}  // namespace bezant::sim
