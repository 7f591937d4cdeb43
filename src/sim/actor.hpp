// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <utility>

#include "core/participant/participant.hpp"
#include "sim/observer.hpp"

namespace bezant::sim {

/// What an actor is made from. A new seat is filled whenever a participant starts.
struct Seat {
    ParticipantId id = 0;
    Archive& archive;
    SigningKey key;
    ParticipantOptions options;
    Random random;
    std::span<const BlockIndex> stored;           ///< blocks on its disk; empty at the first start
    std::optional<RememberedPeers> remembered{};  ///< peers on its disk; only with discovery

    /// Returns a signer for the key, which is no secret in a simulation.
    [[nodiscard]] std::unique_ptr<const Signer> signer() const {
        return std::make_unique<OpenSigner>(key);
    }
};

/// What acts on a participant's machine in the world: an honest participant, or an adversary.
/// Adversaries are classes of their own, never a flag in honest code.
class Actor {
public:
    Actor() = default;
    Actor(const Actor&) = delete;
    Actor& operator=(const Actor&) = delete;
    virtual ~Actor() = default;

    /// Handles an event, like Participant::handle. `now` is the time of its machine's clock.
    virtual void handle(const Event& event, Time now, Effects& effects) = 0;

    /// Called at the moment that an attack asked for with AttackControl::poke.
    virtual void poked(std::uint64_t /*tag*/, Time /*now*/, Effects& /*effects*/) {}

    /// Returns the participant inside, or null if there is none.
    [[nodiscard]] virtual const Participant* participant() const = 0;

    /// Returns the participant on whose tip it mines, or null if there is none.
    [[nodiscard]] virtual const Participant* miner() const { return participant(); }

    /// Whether it follows the protocol. If so, a run ends only when its tip agrees with the
    /// others', and checkers watch it.
    [[nodiscard]] virtual bool is_honest() const = 0;
};

/// An actor that follows the protocol.
class HonestActor final : public Actor {
public:
    explicit HonestActor(Seat seat)
        : participant_(seat.archive, seat.signer(), seat.options, seat.random, seat.stored,
                       std::move(seat.remembered)) {}

    void handle(const Event& event, Time now, Effects& effects) override {
        participant_.handle(event, now, effects);
    }
    [[nodiscard]] const Participant* participant() const override { return &participant_; }
    [[nodiscard]] bool is_honest() const override { return true; }

private:
    Participant participant_;
};

}  // namespace bezant::sim
