// SPDX-License-Identifier: Apache-2.0
#include "core/participant/event_handling.hpp"

#include "core/participant/addresses/address_exchange.hpp"
#include "core/participant/blocks/block_submission.hpp"
#include "core/participant/blocks/block_sync.hpp"
#include "core/participant/blocks/chain_follow.hpp"
#include "core/participant/blocks/header_sync.hpp"
#include "core/participant/handlers/handlers.hpp"
#include "core/participant/participant_state.hpp"
#include "core/participant/payments/fee_floor.hpp"
#include "core/participant/payments/payment_announcer.hpp"
#include "core/participant/payments/payment_fetch.hpp"
#include "core/participant/payments/payment_intake.hpp"
#include "core/participant/peers/clock_comparison.hpp"
#include "core/participant/peers/inbound.hpp"
#include "core/participant/peers/liveness.hpp"
#include "core/participant/peers/outbound.hpp"
#include "core/participant/turn.hpp"

namespace bezant {

namespace {

/// Removes a peer, and requests from others what it has not sent.
void remove_peer(Turn& turn, Peer& peer) {
    peer.dropped = true;
    pass_header_lead(turn, peer);
    release_bodies(turn, peer);
    release_payments(turn, peer);
    turn.self.relay.forget_slot(peer.slot);
    turn.self.compact_senders.forget(peer.id);
    if (peer.outbound && peer.address) record_departure(turn, peer);
    turn.self.peers.remove(peer.id);
    if (turn.self.clock_difference != Duration{}) report_clock_difference(turn);
}

void on_timer(Turn& turn, TimerKind kind, Peer& peer) {
    switch (kind) {
        case TimerKind::announce_payments:
            if (peer.announcing) announce_payments(turn, peer);
            return;
        case TimerKind::request_timeout:
            if (peer.timing_requests) check_requests(turn, peer);
            return;
        case TimerKind::ping:
            check_alive(turn, peer);
            announce_again(turn, peer);
            return;
        case TimerKind::fee_floor:
            if (peer.telling_floor) tell_fee_floor(turn, peer);
            return;
        case TimerKind::send_addresses:
            send_addresses(turn, peer);
            return;
        case TimerKind::refresh_template:
        case TimerKind::tend_peers:
        case TimerKind::sign:
        case TimerKind::fetch_signed:
        case TimerKind::listen:
        case TimerKind::tell_keys:
        case TimerKind::end_round:
        case TimerKind::flush_votes:
        case TimerKind::end_hold:
        case TimerKind::watch_peers:
        case TimerKind::tell_reports:
            return;
    }
}

/// Manages dials and the announcement of our own address, and sets the timer for the next time.
void tend_peers(Turn& turn) {
    const ParticipantOptions& options = turn.self.options;
    if (options.outbound_slots == 0 && !options.advertised_address) return;
    tend_dials(turn);
    announce_own_address(turn);
    turn.effects.set_timer({.kind = TimerKind::tend_peers, .peer = {}},
                           turn.now + options.dial_interval);
}

ConnectionPurpose purpose_of(Turn& turn, const PeerConnected& event) {
    if (!event.outbound) return ConnectionPurpose::inbound;
    return event.address ? take_answered_dial(turn, *event.address) : ConnectionPurpose::ordered;
}

Peer& add_peer(Turn& turn, const PeerConnected& event) {
    const ConnectionPurpose purpose = purpose_of(turn, event);
    Peer& peer = turn.self.peers.add(event.peer);
    peer.outbound = event.outbound;
    peer.purpose = purpose;
    peer.address = event.address;
    peer.identity = event.identity;
    peer.connected_at = peer.useless_credited_at = peer.quotas_renewed_at = turn.now;
    peer.payment_bytes_expected = turn.self.archive.parameters().transaction_bytes_max;
    return peer;
}

}  // namespace

void on_event(Turn& turn, const Started&) {
    if (turn.self.options.mines) turn.self.miner.switch_to(turn, true);
    tend_peers(turn);
}

void on_event(Turn& turn, const PeerConnected& event) {
    const ParticipantState& self = turn.self;
    Peer& peer = add_peer(turn, event);
    turn.send(peer, Hello{.genesis = self.archive.parameters().genesis_hash,
                          .nonce = self.hello_nonce,
                          .height = self.chain.height()});
    if (!peer.outbound) evict_if_full(turn, peer);
    if (peer.dropped) return;
    if (self.options.ping_interval > Duration{})
        turn.wake(TimerKind::ping, peer, self.options.ping_interval);
}

void on_event(Turn& turn, const PeerDisconnected& event) {
    if (Peer* peer = turn.self.peers.find(event.peer)) remove_peer(turn, *peer);
}

// Messages from a peer that was disconnected in the meantime are ignored.
void on_event(Turn& turn, const MessageArrived& event) {
    if (Peer* peer = turn.self.peers.find(event.peer)) dispatch(turn, *peer, event.message);
}

void on_event(Turn& turn, const TimerFired& event) {
    if (event.timer.kind == TimerKind::refresh_template) return turn.self.miner.refresh(turn);
    if (event.timer.kind == TimerKind::tend_peers) return tend_peers(turn);
    if (Peer* peer = turn.self.peers.find(event.timer.peer))
        on_timer(turn, event.timer.kind, *peer);
}

void on_event(Turn& turn, const MiningSwitched& event) {
    turn.self.miner.switch_to(turn, event.on);
}

void on_event(Turn& turn, const NonceFound& event) {
    turn.self.miner.process_nonce(turn, event.job, event.nonce);
}

void on_event(Turn& turn, const BlockGranted&) { turn.self.miner.mine_granted_block(turn); }

void on_event(Turn& turn, const PaymentOrdered& event) { pay(turn, event.order); }

void on_event(Turn& turn, const PaymentSubmitted& event) { submit(turn, event.payment); }

void on_event(Turn& turn, const DialFailed& event) { remove_failed_dial(turn, event.address); }

// Each address counts as its own source, so that a user or a name service cannot fill the book.
void on_event(Turn& turn, const AddressesGiven& event) {
    ParticipantState& self = turn.self;
    for (const NetworkAddress& address : event.addresses) {
        const HeardAddress heard{.address = address, .heard_at = seconds_of(turn.now)};
        self.addresses.add(heard, address, Duration{}, turn.now, self.address_random);
    }
    tend_dials(turn);
}

void on_event(Turn& turn, const BlockSubmitted& event) { submit_block(turn, *event.block); }

void on_event(Turn& turn, const PaymentExpired& event) { expire(turn, event.payment); }

void on_event(Turn& turn, const BlockSetAside& event) {
    LocalChain& chain = turn.self.chain;
    if (event.block == genesis_index || !chain.has_header(event.block)) return;
    if (event.is_aside && !chain.is_connected(event.block)) return;
    const TipChange change =
        event.is_aside ? chain.set_aside(event.block) : chain.reconsider(event.block);
    if (change.moved()) follow_tip(turn, change);
    // Branches that had too little work to be kept may be the best now.
    if (change.moved())
        for (Peer& peer : turn.self.peers.greeted()) ask_headers(turn, peer, chain.tip());
    ask_for_bodies(turn);
}

// Headers that were too early may be valid now.
void on_event(Turn& turn, const LedgerTimeSet& event) {
    turn.self.set_ledger_time = event.time;
    turn.self.miner.replace_job(turn);
    for (Peer& peer : turn.self.peers.greeted()) {
        if (peer.future_header_at) peer.future_header_at = turn.now;
        ask_time(turn, peer);
        retry_future_header(turn, peer);
    }
}

void remove_dropped_peers(Turn& turn) {
    while (turn.self.peers_dropped) {
        turn.self.peers_dropped = false;
        while (Peer* peer = turn.self.peers.first_dropped()) remove_peer(turn, *peer);
    }
}

}  // namespace bezant
