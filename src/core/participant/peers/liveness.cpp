// SPDX-License-Identifier: Apache-2.0
#include "core/participant/peers/liveness.hpp"

#include <algorithm>

#include "core/participant/blocks/block_sync.hpp"
#include "core/participant/blocks/header_sync.hpp"
#include "core/participant/limits.hpp"
#include "core/participant/participant_state.hpp"
#include "core/participant/payments/payment_fetch.hpp"
#include "core/participant/peers/clock_comparison.hpp"
#include "core/participant/peers/conduct.hpp"
#include "core/participant/turn.hpp"

namespace bezant {

namespace {

void ping(Turn& turn, Peer& peer) {
    peer.ping = turn.self.draw_public_nonce();
    peer.pinged_at = turn.now;
    turn.send(peer, Ping{.nonce = *peer.ping});
}

bool has_given_up(const Peer& peer) {
    return peer.blocks_asked.has_given_up() || peer.payments_asked.has_given_up() ||
           (peer.headers_asked && peer.headers_asked->stage == RequestStage::given_up);
}

/// Sends the ping that shows whether the peer withholds overdue answers. Only one ping at a time.
void probe(Turn& turn, Peer& peer) {
    if (!has_given_up(peer) || peer.ping) return;
    peer.blocks_asked.probe();
    peer.payments_asked.probe();
    if (peer.headers_asked && peer.headers_asked->stage == RequestStage::given_up)
        peer.headers_asked->stage = RequestStage::probed;
    ping(turn, peer);
}

/// Updates the shortest ping time, unless the clock was set back meanwhile.
void measure_ping(const Turn& turn, Peer& peer) {
    if (*peer.pinged_at > turn.now) return;
    const Duration taken = turn.now - *peer.pinged_at;
    peer.ping_time = std::min(peer.ping_time.value_or(taken), taken);
}

/// Removes the requests that had to be answered before the pong. Returns whether there were any.
bool close_probed(const Turn& turn, Peer& peer) {
    std::size_t withheld =
        peer.blocks_asked.close_probed(turn.now) + peer.payments_asked.close_probed(turn.now);
    if (peer.headers_asked && peer.headers_asked->stage == RequestStage::probed) {
        peer.headers_asked.reset();
        ++withheld;
    }
    return withheld != 0;
}

/// Returns since when the oldest request that was not given up has been waiting.
std::optional<Time> waiting_since(const Peer& peer) {
    std::optional<Time> oldest;
    const auto consider = [&](Time since) { oldest = std::min(oldest.value_or(since), since); };
    if (peer.headers_asked && peer.headers_asked->stage == RequestStage::asked)
        consider(peer.headers_asked->asked_at);
    if (peer.blocks_asked.is_asking()) consider(peer.blocks_asked.waiting_since());
    if (peer.payments_asked.is_asking()) consider(peer.payments_asked.waiting_since());
    return oldest;
}

bool is_overdue(const Turn& turn, Time since) {
    return turn.now - since >= turn.self.options.request_timeout;
}

void give_up_overdue(Turn& turn, Peer& peer) {
    if (peer.headers_asked && peer.headers_asked->stage == RequestStage::asked &&
        is_overdue(turn, peer.headers_asked->asked_at))
        give_up_headers(turn, peer);
    if (peer.blocks_asked.is_asking() && is_overdue(turn, peer.blocks_asked.waiting_since()))
        give_up_bodies(turn, peer);
    if (peer.payments_asked.is_asking() && is_overdue(turn, peer.payments_asked.waiting_since()))
        give_up_payments(turn, peer);
}

}  // namespace

void watch_requests(Turn& turn, Peer& peer) {
    const Duration timeout = turn.self.options.request_timeout;
    if (peer.timing_requests || timeout <= Duration{}) return;
    const auto since = waiting_since(peer);
    if (!since && !peer.future_header_at && !peer.clock_differs) return;
    // The clock may have been set. Whatever it says, the timer fires within `timeout`.
    const Duration left = since ? timeout - (turn.now - *since) : timeout;
    peer.timing_requests = true;
    turn.wake(TimerKind::request_timeout, peer, std::min(std::max(left, milliseconds(1)), timeout));
}

void check_requests(Turn& turn, Peer& peer) {
    peer.timing_requests = false;
    give_up_overdue(turn, peer);
    probe(turn, peer);
    retry_future_header(turn, peer);
    if (peer.clock_differs) ask_time(turn, peer);
    watch_requests(turn, peer);
}

// Counts intervals instead of measuring time, because a participant's clock may be set while it
// runs.
void check_alive(Turn& turn, Peer& peer) {
    constexpr std::int64_t quiet_intervals_min = 3;
    const Duration interval = turn.self.options.ping_interval;
    const std::int64_t quiet_intervals_max =
        std::max(quiet_intervals_min, silence_max.microseconds / interval.microseconds);
    if (peer.quiet_intervals >= quiet_intervals_max)
        return disconnect_for_misconduct(turn, peer, Misconduct::silent);
    if (peer.quiet_intervals > 0 && !peer.ping) ping(turn, peer);
    ++peer.quiet_intervals;
    turn.wake(TimerKind::ping, peer, interval);
}

void ping_inbound_peer(Turn& turn, Peer& peer) {
    if (!peer.outbound && turn.self.options.inbound_slots < peers_max) ping(turn, peer);
}

void process_pong(Turn& turn, Peer& peer) {
    peer.ping.reset();
    measure_ping(turn, peer);
    if (close_probed(turn, peer)) penalise(turn, peer, Misconduct::withheld_data);
    if (peer.dropped) return;
    probe(turn, peer);
    ask_waiting_payments(turn, peer);
    ask_for_bodies(turn);
}

}  // namespace bezant
