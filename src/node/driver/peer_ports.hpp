// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>

#include "core/base/bytes.hpp"
#include "core/chain/fact_index.hpp"
#include "core/ledger/identifiers.hpp"
#include "core/participant/effects.hpp"
#include "core/participant/event.hpp"
#include "node/peers/send_queue.hpp"

namespace bezant::node {

// The interfaces between the participant's driver, which knows no sockets, and the connections,
// which know no ledger. So each side can be tested without the other.

/// Events of the connections. They are delivered from the event loop, never from within a call of
/// PeerLinks.
class PeerEvents : public MessageSource {
public:
    virtual void connected(const PeerConnected& event) = 0;
    virtual void disconnected(PeerId peer) = 0;
    virtual void arrived(PeerId peer, ByteView message) = 0;
    virtual void dial_failed(const NetworkAddress& address) = 0;
};

/// Operations on connections. Naming a peer that is gone is no error, since its `disconnected` may
/// not have been delivered yet.
class PeerLinks {
public:
    PeerLinks() = default;
    PeerLinks(const PeerLinks&) = delete;
    PeerLinks& operator=(const PeerLinks&) = delete;
    virtual ~PeerLinks() = default;

    // SendQueue defines the order of sending. Messages of blocks and payments are requested from
    // the MessageSource only when they are written, because many large ones may be queued.
    virtual void send(PeerId peer, ByteView message) = 0;
    virtual void send_block(PeerId peer, BlockIndex block) = 0;
    virtual void send_payment(PeerId peer, const FullTransactionId& payment) = 0;
    virtual void send_pong(PeerId peer, ByteView message) = 0;
    /// Ends a connection. PeerEvents::disconnected does not follow. Unsent messages are lost,
    /// unless the peer is evicted (no_room): then they are still sent, for at most
    /// ConnectionLimits::leave_time_max.
    virtual void disconnect(PeerId peer, Misconduct why) = 0;
    /// Opens a connection. Either `connected` or `dial_failed` follows.
    virtual void dial(const NetworkAddress& address) = 0;
};

}  // namespace bezant::node
