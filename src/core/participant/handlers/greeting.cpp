// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include "core/participant/addresses/address_exchange.hpp"
#include "core/participant/blocks/compact_senders.hpp"
#include "core/participant/blocks/header_sync.hpp"
#include "core/participant/handlers/handlers.hpp"
#include "core/participant/participant_state.hpp"
#include "core/participant/payments/fee_floor.hpp"
#include "core/participant/payments/payment_announcer.hpp"
#include "core/participant/peers/clock_comparison.hpp"
#include "core/participant/peers/conduct.hpp"
#include "core/participant/peers/liveness.hpp"
#include "core/participant/peers/outbound.hpp"
#include "core/participant/turn.hpp"

namespace bezant {

// After its hello, the peer is asked for its headers, and all payments of the pool are announced to
// it. Its height only helps to choose which peer to ask first.
void on_message(Turn& turn, Peer& peer, const Hello& hello) {
    const ParticipantState& self = turn.self;
    if (peer.greeted) return penalise(turn, peer, Misconduct::unexpected_message);
    if (hello.genesis != self.archive.parameters().genesis_hash)
        return disconnect_for_misconduct(turn, peer, Misconduct::wrong_network);
    if (hello.nonce == self.hello_nonce)
        return disconnect_for_misconduct(turn, peer, Misconduct::self);
    if (hello.version < protocol_version)
        return disconnect_for_misconduct(turn, peer, Misconduct::old_protocol);
    peer.greeted = true;
    peer.height = hello.height;
    peer.version = hello.version;
    if (peer.outbound && peer.address) record_greeting(turn, peer);
    if (peer.dropped) return;
    ping_inbound_peer(turn, peer);
    tell_time(turn, peer);
    begin_exchange(turn, peer);
    offer_compact_blocks(turn, peer);
    ask_headers_if_due(turn, peer);
    schedule_announcements(turn);
    tell_fee_floor(turn, peer);
}

void on_message(Turn& turn, Peer& peer, const Ping& ping) {
    charge_useless_message(turn, peer);
    turn.send(peer, Pong{.nonce = ping.nonce});
}

void on_message(Turn& turn, Peer& peer, const Pong& pong) {
    if (peer.ping != pong.nonce) return penalise(turn, peer, Misconduct::unexpected_message);
    process_pong(turn, peer);
}

void on_message(Turn& turn, Peer& peer, const ClockMessage& message) {
    charge_useless_message(turn, peer);
    process_clock(turn, peer, message);
}

// On a signed network, SignedChain has taken it.
void on_message(Turn& turn, Peer& peer, const SigningMessage& /*message*/) {
    on_message(turn, peer, Malformed{.fault = "kind", .is_of_unknown_kind = true});
}

void on_message(Turn& turn, Peer& peer, const Malformed& message) {
    if (message.is_of_unknown_kind && peer.greeted) return charge_useless_message(turn, peer);
    if (!message.rejection) return penalise(turn, peer, Misconduct::malformed_message);
    penalise_for(turn, peer, Misconduct::malformed_message, "a message", **message.rejection);
}

}  // namespace bezant
