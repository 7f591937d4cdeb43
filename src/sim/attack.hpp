// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "sim/actor.hpp"
#include "sim/observer.hpp"
#include "sim/scenario.hpp"
#include "sim/summary.hpp"
#include "sim/topology/graph.hpp"

namespace bezant::sim {

class World;

/// How an attack acts on the world, in addition to the messages of its actors. Everything happens
/// as an event of its own, `after` from now, and never inside the call.
class AttackControl {
public:
    AttackControl() = default;
    AttackControl(const AttackControl&) = delete;
    AttackControl& operator=(const AttackControl&) = delete;
    virtual ~AttackControl() = default;

    [[nodiscard]] virtual const World& world() const = 0;
    /// The archive in which the attack makes its own transactions and blocks.
    [[nodiscard]] virtual Archive& archive() = 0;
    /// The attack's own random stream. Draws from it influence no other stream.
    [[nodiscard]] virtual Random& random() = 0;
    /// Whether a fault, a repair or a user's action is still to come.
    [[nodiscard]] virtual bool faults_to_come() const = 0;
    /// Returns the key of a participant. An attack may use only the keys of its own participants.
    [[nodiscard]] virtual SigningKey key_of(ParticipantId who) const = 0;
    /// Returns a key that belongs to no participant, for a second identity.
    [[nodiscard]] virtual SigningKey side_key(std::uint32_t number) const = 0;

    /// Lets the user of a participant submit this transaction (PaymentSubmitted).
    virtual void submit(ParticipantId at, TransactionIndex payment, Duration after) = 0;
    /// Lets the user of a participant order a payment (PaymentOrdered). Returns the number of the
    /// order.
    virtual std::uint64_t order(ParticipantId payer, const PublicKeyHash& to, Amount amount,
                                Amount fee, Duration after) = 0;
    /// Calls `poked` of the actor at this seat.
    virtual void poke(ParticipantId seat, std::uint64_t tag, Duration after) = 0;
    /// Calls `woken` of the attack.
    virtual void wake(std::uint64_t tag, Duration after) = 0;
    /// Lets a participant answer at this address too, and dial from it. No other participant may
    /// have the address.
    virtual void claim(ParticipantId who, const NetworkAddress& address) = 0;
    /// Lets the user of a participant give it these addresses (AddressesGiven).
    virtual void introduce(ParticipantId who, std::vector<NetworkAddress> addresses) = 0;
    /// Gives a participant this share of the scenario's hash rate from now on. With real proof of
    /// work it counts from the participant's next job on.
    virtual void set_hash_share(ParticipantId who, PartsPerMillion share) = 0;
    /// Causes a fault, as a scenario does. Its `at` counts from now.
    virtual void inflict(const Fault& fault) = 0;
    /// Lets an attacker connect with its honest neighbours on the other side of any partition.
    /// These connections are new ones, and end when the partition is healed.
    virtual void let_cross_partitions(ParticipantId /*who*/) {}
};

/// An attack on the network. It puts its own actors on some seats, acts on the world, and reports
/// the result.
class Attack {
public:
    Attack() = default;
    Attack(const Attack&) = delete;
    Attack& operator=(const Attack&) = delete;
    virtual ~Attack() = default;

    /// Called before the world is made. May change the scenario (hash rates, workload, faults) and
    /// the network, which must stay connected.
    virtual void prepare(Scenario& /*scenario*/, Graph& /*graph*/) {}

    /// Called when a seat is filled, at the start or after a restart. Returns an actor of the
    /// attack, or nothing for an honest participant. The world owns the actor, and destroys it when
    /// the participant crashes; the attack must not use it after that.
    virtual std::unique_ptr<Actor> take(Seat& /*seat*/, AttackControl& /*control*/) {
        return nullptr;
    }

    /// Called when all seats are filled that take part from the start, before the first event.
    virtual void begun(AttackControl& /*control*/) {}
    virtual void round_started(AttackControl& /*control*/, std::uint32_t /*round*/) {}
    /// Called when a participant gives a notice, in the middle of its event. So the attack must not
    /// ask that participant for anything, and can use only the notice.
    virtual void noticed(AttackControl& /*control*/, ParticipantId /*who*/,
                         const Notice& /*notice*/) {}
    /// Called at a moment that the attack chose with AttackControl::wake.
    virtual void woken(AttackControl& /*control*/, std::uint64_t /*tag*/) {}

    /// While this is true, the run goes on, even beyond the scenario's rounds, blocks or duration.
    [[nodiscard]] virtual bool wants_more() const { return false; }

    /// Returns the result, at the end of the run.
    [[nodiscard]] virtual AttackOutcome outcome(const World& world) const = 0;
};

}  // namespace bezant::sim
