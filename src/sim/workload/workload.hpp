// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <memory>
#include <optional>

#include "sim/deviations/load_census.hpp"
#include "sim/engine/engine.hpp"
#include "sim/scenario.hpp"
#include "sim/workload/order.hpp"
#include "sim/workload/payment_planner.hpp"

namespace bezant::sim {

class UserActions;

/// What a workload needs of the world around it.
class WorkloadHost {
public:
    WorkloadHost() = default;
    WorkloadHost(const WorkloadHost&) = delete;
    WorkloadHost& operator=(const WorkloadHost&) = delete;
    virtual ~WorkloadHost() = default;

    virtual void round_started(std::uint32_t round) = 0;
    virtual void round_ended(std::uint32_t round) = 0;
    /// Tells that paying and mining are over, except to break ties.
    virtual void workload_ended() = 0;
    /// Gives a payer's wallet a PayOrder after a delay, and returns its number.
    virtual std::uint64_t pay(ParticipantId payer, ParticipantId payee, PaymentPlanner::Sum sum,
                              Duration after) = 0;

    /// Returns the census of the payments that the workload draws.
    [[nodiscard]] virtual LoadCensus& load() = 0;

    /// Returns what carries out the user's orders.
    [[nodiscard]] virtual UserActions& user() = 0;

    /// Tells the result of one of the user's orders.
    virtual void report(const OrderResult& result) = 0;

    /// Tells that a participant mines for an order from now on.
    virtual void miner_changed(ParticipantId who) = 0;

    /// Calls OwnBehaviour::workload, and returns its answer.
    [[nodiscard]] virtual std::optional<Duration> run_own_workload() = 0;
    /// Whether an attack or a caller needs the run to go on.
    [[nodiscard]] virtual bool wants_more() const = 0;
    /// Whether a fault, its repair or a user's action is still to come, so that the run must go on.
    [[nodiscard]] virtual bool faults_to_come() const = 0;
};

/// Decides when participants pay and mine, and when the run is over.
class Workload {
public:
    Workload() = default;
    Workload(const Workload&) = delete;
    Workload& operator=(const Workload&) = delete;
    virtual ~Workload() = default;

    /// Schedules the first step. To be called once, before the first event.
    virtual void begin() = 0;
    /// Takes the step with this number, which the workload has scheduled (WorkloadDue).
    virtual void step(std::uint64_t number) = 0;
    /// Looks whether a phase has ended. To be called after each event; cheap.
    virtual void update() = 0;
    [[nodiscard]] virtual bool is_over() const = 0;
    /// Whether participants should agree by now, and never will (Convergence::has_failed).
    [[nodiscard]] virtual bool has_failed() const = 0;
    /// Whether OwnBehaviour::workload is still to be called. It may repair any fault.
    [[nodiscard]] virtual bool may_repair() const { return false; }
    /// The share of the workload that is done, from 0 to 1.
    [[nodiscard]] virtual double progress() const = 0;
};

[[nodiscard]] std::unique_ptr<Workload> make_workload(const Scenario& scenario, const Graph& graph,
                                                      Engine& engine, WorkloadHost& host);

}  // namespace bezant::sim
