// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/base/result.hpp"
#include "core/base/time.hpp"
#include "core/chain/archive.hpp"
#include "core/participant/participant.hpp"
#include "core/rules/signature_verifier.hpp"
#include "sim/attack.hpp"
#include "sim/faults/run_failure.hpp"
#include "sim/links/connected_peer.hpp"
#include "sim/observed_world.hpp"
#include "sim/observer.hpp"
#include "sim/scenario.hpp"
#include "sim/summary.hpp"
#include "sim/topology/graph.hpp"

namespace bezant::sim {

struct Census;
struct PossibleOrders;

/// A simulated world: participants on a graph of links, a virtual clock, and everything that the
/// scenario asks for. The scenario's seed determines the whole run.
class World final : public ObservedWorld {
public:
    /// Makes a world with the scenario's own attack. The graph must be connected and have as many
    /// nodes as the scenario has participants. The same scenario and graph give the same run.
    World(const Scenario& scenario, Graph graph);
    /// Makes a world with this attack, or with none if it is null, whatever the scenario says.
    World(Scenario scenario, Graph graph, std::unique_ptr<Attack> attack);
    /// The same, with a verifier of signatures. It may be null, and may work in parallel, which
    /// does not change the run. It must outlive the world.
    World(Scenario scenario, Graph graph, std::unique_ptr<Attack> attack,
          SignatureVerifier* signatures);
    ~World() override;

    /// Adds an observer, which must outlive the run. Observers are called in the order in which
    /// they were added.
    void add_observer(Observer& observer);

    /// Keeps all blocks and payments in memory until the end, so that they can be looked at then.
    /// Otherwise old ones are forgotten where that does not change the run.
    void keep_history();

    /// Makes the run end early, as a failure, once `asked` returns true. It is asked now and then.
    void give_up_when(std::function<bool()> asked);

    /// Runs to the end of the scenario. To be called once.
    [[nodiscard]] Result<Summary, RunFailure> run();

    // `run` in single steps

    /// Handles the next event. Returns false once the scenario is over or the run has failed.
    bool step();
    /// Makes the last checks and returns the results. To be called once, after the last step.
    [[nodiscard]] Result<Summary, RunFailure> finish();

    // Acting on the world, between two steps or in OwnBehaviour::workload

    /// What lasts until the hold is `none` again.
    enum class Hold : std::uint8_t {
        none,
        run,       ///< the run does not end, and participants may stay apart
        workload,  ///< nor does the workload end
    };
    void hold(Hold what);
    /// Handles the events of this span of time. The run must be held. Returns its failure, if any.
    [[nodiscard]] Result<void, RunFailure> run_for(Duration span);
    /// Lets the user of a participant order a payment. Returns the number of the order.
    std::uint64_t pay(ParticipantId payer, ParticipantId payee, Amount amount, Amount fee);
    /// Lets a running participant mine until it has found a block. Returns false if it has no hash
    /// rate.
    bool mine(ParticipantId who);
    /// Causes a fault at once. The world must keep its history.
    void inflict(const Fault& fault);
    /// Whether two participants have a link now, cut or not. With discovery all pairs have one.
    [[nodiscard]] bool has_link(Edge pair) const;
    /// Whether a partition lies between two participants now.
    [[nodiscard]] bool is_partitioned(Edge pair) const;
    /// Whether there is any partition or cut link now.
    [[nodiscard]] bool has_cuts() const;
    /// What a participant can be ordered to do now (workload/possible_orders.hpp).
    [[nodiscard]] PossibleOrders possible_orders(ParticipantId who) const;
    // These change the network at once, in a world without discovery. `graph` stays the network of
    // the start. Observers learn of a reconnection or a disconnection.
    void add_link(Edge pair, const LinkTraits& traits);
    void remove_link(Edge pair);

    [[nodiscard]] Time now() const;
    [[nodiscard]] Duration elapsed() const override;
    [[nodiscard]] const Scenario& scenario() const override;
    [[nodiscard]] const Graph& graph() const;
    [[nodiscard]] const Archive& archive() const override;
    [[nodiscard]] std::size_t size() const override;
    [[nodiscard]] std::optional<BlockIndex> tip_of(ParticipantId id) const override;
    /// A participant, or null while it does not run.
    [[nodiscard]] const Participant* participant(ParticipantId id) const;
    /// Whether a participant runs and follows the protocol.
    [[nodiscard]] bool is_honest(ParticipantId id) const;
    /// The peers that a participant is connected with; none while it does not run.
    [[nodiscard]] std::vector<ConnectedPeer> neighbours(ParticipantId id) const;
    /// Who a participant's peer is; nothing once their connection has ended.
    [[nodiscard]] std::optional<ParticipantId> participant_behind(ParticipantId id,
                                                                  PeerId peer) const;
    /// The address at which a participant can be dialled, if participants find each other.
    [[nodiscard]] const NetworkAddress& address_of(ParticipantId id) const;
    [[nodiscard]] std::optional<ParticipantId> owner_of(const PublicKeyHash& owner) const override;
    [[nodiscard]] BlockIndex common_tip() const override;
    [[nodiscard]] const BlockHistory* history(BlockIndex block) const override;
    /// When the first participant accepted a payment, since the start; nothing if none has.
    [[nodiscard]] std::optional<Duration> made_at(TransactionIndex payment) const;
    /// Whether a payment was final and then undone (Summary::Finality).
    [[nodiscard]] bool was_undone(TransactionIndex payment) const;
    /// The figures of the chain that most participants have now. Linear in blocks and participants.
    [[nodiscard]] ChainFigures chain_figures() const;
    /// What has happened to hash rates, payments and links so far.
    [[nodiscard]] const Census& census() const;
    /// The number of events that participants have handled so far.
    [[nodiscard]] std::uint64_t events() const;
    /// The number of nonces that miners have really tried so far.
    [[nodiscard]] std::uint64_t hashes_tried() const;

    /// The share of the scenario's rounds, blocks or time that is done, from 0 to 1.
    [[nodiscard]] double progress() const;

private:
    struct Parts;
    std::unique_ptr<Parts> parts_;
};

}  // namespace bezant::sim
