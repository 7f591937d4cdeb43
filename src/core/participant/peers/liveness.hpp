// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/participant/peers/peer.hpp"

namespace bezant {

class Turn;

// Detects peers that are gone, and peers that withhold what they announced.
//
// A peer sends a pong only after its answers to all earlier requests. So a slow answer alone is no
// misconduct: when one is overdue, other peers are asked, and a ping is sent. A pong without the
// answer then proves that the peer withheld it. A peer that is only far away, slow or cut off sends
// its answer first.

/// Starts the request timer of a peer, if it is not running. Called after each request.
void watch_requests(Turn& turn, Peer& peer);

/// Handles the request timer: gives up overdue requests, and pings the peer.
void check_requests(Turn& turn, Peer& peer);

/// Handles the ping timer: pings a peer that was quiet since the last time, and disconnects one
/// that was quiet for too long.
void check_alive(Turn& turn, Peer& peer);

/// Pings an inbound peer that has sent its hello, to measure its ping time. Does nothing unless
/// inbound peers may be evicted.
void ping_inbound_peer(Turn& turn, Peer& peer);

/// Handles the pong that answers the current ping.
void process_pong(Turn& turn, Peer& peer);

}  // namespace bezant
