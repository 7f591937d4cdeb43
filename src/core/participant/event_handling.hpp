// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/participant/event.hpp"

namespace bezant {

class Turn;

// Each function handles one kind of event.

void on_event(Turn& turn, const Started& event);
void on_event(Turn& turn, const PeerConnected& event);
void on_event(Turn& turn, const PeerDisconnected& event);
void on_event(Turn& turn, const MessageArrived& event);
void on_event(Turn& turn, const TimerFired& event);
void on_event(Turn& turn, const MiningSwitched& event);
void on_event(Turn& turn, const NonceFound& event);
void on_event(Turn& turn, const BlockGranted& event);
void on_event(Turn& turn, const PaymentOrdered& event);
void on_event(Turn& turn, const PaymentSubmitted& event);
void on_event(Turn& turn, const DialFailed& event);
void on_event(Turn& turn, const AddressesGiven& event);
void on_event(Turn& turn, const BlockSubmitted& event);
void on_event(Turn& turn, const PaymentExpired& event);
void on_event(Turn& turn, const BlockSetAside& event);
void on_event(Turn& turn, const LedgerTimeSet& event);
inline void on_event(Turn& /*turn*/, const SigningInput& /*for_signed_networks*/) {}

/// Ends the turn: removes the peers that were disconnected, and requests from others what they had
/// been asked for.
void remove_dropped_peers(Turn& turn);

}  // namespace bezant
