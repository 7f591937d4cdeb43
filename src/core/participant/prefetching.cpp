// SPDX-License-Identifier: Apache-2.0
// A cache line takes about 10 ns even if it is prefetched, so each kind of event gets only those
// that it needs.
#include "core/participant/prefetching.hpp"

#include "core/base/prefetch.hpp"
#include "core/participant/participant_state.hpp"

namespace bezant {
namespace {

void prefetch_open_requests(const ParticipantState& self, const Peer& peer) {
    prefetch_line(&self.options.request_timeout);
    prefetch_line(&peer.payments_asked);
    prefetch_line(&peer.future_header_at);
}

void prefetch_for_new_payment(const ParticipantState& self, const Peer& peer) {
    prefetch_line(&self.chain);
    prefetch_line(&self.orphans);
    prefetch(&self.refused);
    prefetch_open_requests(self, peer);
}

void prefetch_for_arrival(const ParticipantState& self) {
    prefetch_line(&self.options.announce_interval);
    prefetch_line(&self.fee_floor);
    prefetch_line(&self.wallet);
    self.pool.prefetch_state();
}

void prefetch_for_block(const ParticipantState& self, const Peer& peer) {
    prefetch(&self.chain);
    prefetch(&self.block_requests);
    prefetch_open_requests(self, peer);
    for (const Peer& each : self.peers.all()) {
        prefetch_line(&each);
        prefetch(&each.known_branches);
    }
}

}  // namespace

void prefetch_state(const ParticipantState& self) { prefetch(&self, 4 * cache_line_bytes); }

bool prefetch_subject(const ParticipantState& self, EventHint event) {
    using Topic = EventHint::Topic;
    const Peer* peer = self.peers.find(event.peer());
    if (peer == nullptr) return false;
    prefetch_line(peer);
    self.relay.prefetch_newest();
    if (event.topic() == Topic::timer) {
        const bool is_timeout = event.timer().kind == TimerKind::request_timeout;
        if (is_timeout) prefetch_open_requests(self, *peer);
        return !is_timeout;
    }
    if (event.topic() == Topic::other) {
        prefetch_for_block(self, *peer);
        return true;
    }
    prefetch_line(&peer->payments_waiting);
    self.relay.prefetch_entry(event.payment());
    if (self.relay.contains(event.payment())) return event.topic() == Topic::request;
    prefetch_for_new_payment(self, *peer);
    if (event.topic() != Topic::payment) return true;
    prefetch_for_arrival(self);
    return false;
}

void prefetch_admission(const ParticipantState& self, EventHint event) {
    if (self.relay.contains(event.payment())) return;
    self.payment_requests.prefetch_entry(event.payment());
    if (event.topic() != EventHint::Topic::payment) return;
    self.pool.prefetch_entry(event.payment());
    for (const Peer& peer : self.peers.all()) prefetch_line(&peer);
}

}  // namespace bezant
