// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <vector>

#include "core/participant/addresses/shunned_addresses.hpp"
#include "core/participant/peers/peer.hpp"

namespace bezant {

class Turn;
struct ParticipantState;

// Chooses which addresses to dial. A participant keeps `outbound_slots` connections of its own
// choice, because an attacker can fill the slots that others choose (Heilman et al. 2015):
//
// - No two of them, dials in progress included, are in one network group.
// - Addresses come from the address book, half of them from those that have answered before.
// - Anchors are dialled first: the peers that had been connected longest before a restart. So an
// attacker gains nothing by causing a restart.
// - Feelers are dials that end with the handshake, one at a time. They test addresses of the new
// table, and tried addresses whose slot another address could take, so that the tried table is
// full of addresses that answer.
// - A peer whose chain stays behind ours is replaced after another has sent its hello, because it
// may belong to an attacker that hides new blocks (core/participant/peers/lagging_peers.hpp).
// - An address that failed is not dialled for a minute, and for twice as long after each further
// failure, up to four hours. An address where a peer misbehaved is not dialled again.
//
// The members of a small network may all be in one group, and are often switched off. So groups do
// not count there, and an address may be dialled every minute; on a signed network, one that has
// answered before every second.
//
// The participant requests a dial with Effects::dial. The driver makes the connection, chooses the
// time limit, and reports the outcome. Connections that the driver makes by itself do not count
// here.

/// A dial in progress.
struct Dial {
    NetworkAddress address;
    ConnectionPurpose purpose = ConnectionPurpose::slot;
};

/// What a participant remembers about its dials.
struct Outbound {
    std::vector<Dial> dials;              ///< in progress
    std::vector<NetworkAddress> anchors;  ///< of the last run, still to be dialled
    /// The anchors of the last run, returned while there are no others.
    std::vector<NetworkAddress> kept_anchors;
    ShunnedAddresses shunned;

    [[nodiscard]] std::size_t memory_bytes() const;
};

/// Fills free slots, and sometimes starts a feeler. Called by a timer, so a participant makes at
/// most as many dials in an interval as it has slots.
void tend_dials(Turn& turn);

/// Decides at random whether something that happens once in `mean` on average happens now. Call it
/// each time that dials are tended. No moment is stored, so a change of the clock has no effect.
[[nodiscard]] bool is_due(const Turn& turn, Duration mean);

/// Removes the answered dial, and returns its purpose: `ordered` if there was no such dial.
[[nodiscard]] ConnectionPurpose take_answered_dial(Turn& turn, const NetworkAddress& address);
void remove_failed_dial(Turn& turn, const NetworkAddress& address);

/// Records that a peer that we dialled has sent its hello, and is on our network.
void record_greeting(Turn& turn, Peer& peer);

/// Records that a peer that we dialled has disconnected.
void record_departure(Turn& turn, const Peer& peer);

/// Returns the peers in outbound slots that have been connected longest, to dial first after a
/// restart. While there are none, returns the anchors of the last run.
[[nodiscard]] std::vector<NetworkAddress> anchors_of(const ParticipantState& self);

}  // namespace bezant
