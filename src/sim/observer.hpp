// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>

#include "core/chain/fact_index.hpp"
#include "core/participant/effects.hpp"
#include "core/participant/event.hpp"
#include "sim/faults/fault_event.hpp"

namespace bezant::sim {

class ObservedWorld;
struct OrderResult;

/// The number of a participant in the world, and of its node in the topology.
using ParticipantId = std::uint32_t;

/// The sender of a payment that a participant has kept over a restart (PaymentAccepted).
inline constexpr PeerId own_disk{UINT32_MAX};

/// Watches a world from outside. The functions are called during the run, in the order of events,
/// and must not change anything. By default they do nothing.
class Observer {
public:
    Observer() = default;
    Observer(const Observer&) = delete;
    Observer& operator=(const Observer&) = delete;
    virtual ~Observer() = default;

    /// A round is about to begin. The first one has number 1.
    virtual void round_started(const ObservedWorld&, std::uint32_t /*round*/) {}
    /// A round has ended in agreement.
    virtual void round_ended(const ObservedWorld&, std::uint32_t /*round*/) {}
    /// A participant runs from now on, or no longer.
    virtual void started(const ObservedWorld&, ParticipantId /*who*/) {}
    virtual void stopped(const ObservedWorld&, ParticipantId /*who*/) {}
    /// A connection between two participants began or ended. Where participants find each other, a
    /// pair may have several. A connection has ended once one of its ends is closed.
    virtual void connection_changed(const ObservedWorld&, ParticipantId /*one*/,
                                    ParticipantId /*other*/, bool /*is_open*/) {}
    /// Whether `sent` is to be called. That takes time, because there are many messages.
    [[nodiscard]] virtual bool wants_messages() const { return false; }
    /// A participant sends a message. It leaves and arrives at these moments since the start,
    /// unless the connection ends before.
    virtual void sent(const ObservedWorld&, ParticipantId /*from*/, ParticipantId /*to*/,
                      const Message&, Duration /*leaves*/, Duration /*arrives*/) {}
    /// A participant has received and handled a message.
    virtual void delivered(const ObservedWorld&, ParticipantId /*from*/, ParticipantId /*to*/,
                           const Message&) {}
    /// A participant mines from this moment since the start on. With real proof of work it tries
    /// the nonces of this header from zero on, and of no other; otherwise the header is null.
    virtual void mining_started(const ObservedWorld&, ParticipantId /*who*/,
                                const BlockHeader* /*header*/, Duration /*from*/) {}
    /// A participant that still runs does not mine from now on.
    virtual void mining_stopped(const ObservedWorld&, ParticipantId /*who*/) {}
    /// A participant has another hash rate from now on, or mines for an order.
    virtual void miner_changed(const ObservedWorld&, ParticipantId /*who*/) {}
    /// A participant gave notice of something.
    virtual void noticed(const ObservedWorld&, ParticipantId /*who*/, const Notice&) {}
    /// A signer has voted in a round.
    virtual void voted(const ObservedWorld&, ParticipantId /*who*/, const CastVote&) {}
    /// A fault began or ended.
    virtual void fault(const ObservedWorld&, const FaultEvent&) {}
    /// One of the user's orders was carried out or refused (workload/order.hpp).
    virtual void order_result(const ObservedWorld&, const OrderResult&) {}

    /// The run is over, whether it succeeded or failed.
    virtual void finished(const ObservedWorld&) {}
};

}  // namespace bezant::sim
