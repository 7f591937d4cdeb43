// SPDX-License-Identifier: Apache-2.0
#include "core/participant/peers/inbound.hpp"

#include "core/participant/addresses/address_exchange.hpp"
#include "core/participant/participant_state.hpp"
#include "core/participant/peers/conduct.hpp"
#include "core/participant/peers/inbound_eviction.hpp"
#include "core/participant/secret_choice.hpp"
#include "core/participant/turn.hpp"

namespace bezant {

namespace {

/// All inbound peers without a known address share one group.
InboundPeer inbound_peer_of(const Peer& peer, const AddressSecret& secret) {
    const NetworkGroup group = peer.address ? group_of(*peer.address) : NetworkGroup{};
    return {.peer = peer.id,
            .group = group,
            .group_secret = secret_choice(secret, SecretPurpose::kept_group, group.view()),
            .connected_at = peer.connected_at,
            .ping_time = peer.ping_time,
            .payment_at = peer.payment_at,
            .block_at = peer.block_at};
}

/// An evicted peer gets addresses first, unless it has them. They are sent at once: a slot reserved
/// until the peer asks would be one more that strangers can fill.
void evict(Turn& turn, Peer& peer) {
    if (!peer.addresses_answered) answer_addresses(turn, peer);
    disconnect(turn, peer, Misconduct::no_room);
}

}  // namespace

void evict_if_full(Turn& turn, Peer& peer) {
    ParticipantState& self = turn.self;
    if (self.peers.size() <= self.options.inbound_slots) return;
    std::vector<InboundPeer> others;
    for (const Peer& other : self.peers.all()) {
        if (&other != &peer && !other.outbound && !other.dropped)
            others.push_back(inbound_peer_of(other, self.addresses.secret()));
    }
    if (others.size() < self.options.inbound_slots) return;
    // A signer whose link is closed takes this node for stopped, so no stranger may cause that.
    std::erase_if(others, [&](const InboundPeer& each) {
        return self.is_signed &&
               self.signed_chain->machines().signer_at(self.peers.find(each.peer)->identity);
    });
    const auto evicted = choose_to_evict(std::move(others));
    evict(turn, evicted ? *self.peers.find(*evicted) : peer);
}

}  // namespace bezant
