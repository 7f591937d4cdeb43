// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/unordered/unordered_flat_map.hpp>
#include <cstdint>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "cli/up/fleet/observed_fleet.hpp"
#include "sim/observer.hpp"
#include "sim/topology/graph.hpp"
#include "study/report/people.hpp"
#include "web/recorder.hpp"
#include "web/recording.hpp"

namespace bezant::live {

/// Records a fleet for the page while it runs. Each node reports independently, so what happened is
/// kept until `record_until`, which puts it in order of time.
///
/// Nodes do not report messages. A block or payment is shown to come from the neighbour that had it
/// first.
class FleetRecorder final : public sim::Observer {
public:
    /// All nodes run, and are connected as the graph says. The arguments must outlive the recorder.
    FleetRecorder(web::Recording& recording, fleet::ObservedFleet& world, const sim::Graph& graph,
                  const report::People& people);

    /// A node reported an event about a block that `world` has.
    void block_reported(sim::ParticipantId who, const fleet::ReportedEvent& event);
    /// A payment of `world` entered the pool of a node.
    void payment_reported(sim::ParticipantId who, TransactionIndex payment, Time at);
    /// A visitor wanted a participant to pay, and it could not.
    void payment_failed(sim::ParticipantId who, const std::string& why, Duration at);
    void round_started(const sim::ObservedWorld& world, std::uint32_t round) override;
    void started(const sim::ObservedWorld& world, sim::ParticipantId who) override;
    void stopped(const sim::ObservedWorld& world, sim::ParticipantId who) override;
    void connection_changed(const sim::ObservedWorld& world, sim::ParticipantId one,
                            sim::ParticipantId other, bool is_open) override;
    void fault(const sim::ObservedWorld& world, const sim::FaultEvent& event) override;
    void round_ended(const sim::ObservedWorld& world, std::uint32_t round) override;
    void rounds_over(Duration at);

    /// Records what happened up to this moment. What is reported later, though it happened before,
    /// is recorded as if it had happened at this moment.
    void record_until(Duration moment);

private:
    struct Step {
        Duration at;
        std::function<void()> record;
    };
    /// Who has a block or payment, and since when, in this order.
    using Holders = std::vector<std::pair<sim::ParticipantId, Duration>>;

    void keep(Duration at, std::function<void()> record);
    void record_block(sim::ParticipantId who, fleet::ReportedEvent::Kind kind, BlockIndex block);
    void record_tip(sim::ParticipantId who, BlockIndex tip);
    void record_payment(sim::ParticipantId who, TransactionIndex payment);
    /// Notes that a participant has a block or payment from now on, and where that came from.
    void note_holder(Holders& holders, sim::ParticipantId who, const Message& message);
    [[nodiscard]] std::vector<TransactionIndex> payments_in(BlockIndex block) const;

    web::Recording& recording_;
    fleet::ObservedFleet& world_;
    const sim::Graph& graph_;
    web::Recorder recorder_;
    std::vector<Step> steps_;  ///< not yet recorded
    Duration recorded_until_;
    boost::unordered_flat_map<std::uint32_t, Holders> block_holders_;
    boost::unordered_flat_map<std::uint32_t, Holders> payment_holders_;
    /// By participant: blocks that left its chain, until the next one joins it.
    std::vector<std::vector<BlockIndex>> disconnected_;
};

}  // namespace bezant::live
