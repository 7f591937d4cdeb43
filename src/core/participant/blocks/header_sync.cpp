// SPDX-License-Identifier: Apache-2.0
#include "core/participant/blocks/header_sync.hpp"

#include <algorithm>

#include "core/participant/participant_state.hpp"
#include "core/participant/peers/conduct.hpp"
#include "core/participant/peers/liveness.hpp"
#include "core/participant/peers/service.hpp"
#include "core/participant/turn.hpp"
#include "core/rules/refusal.hpp"

namespace bezant {

namespace {

// Starts from the best header's parent, so that a peer on the same branch shows that it is.
BlockIndex known_to_ask_from(const ParticipantState& self) {
    const BlockIndex best = self.chain.best_header();
    return best == genesis_index ? best : self.archive.blocks()[best].parent;
}

bool is_far_ahead(const ParticipantState& self, const Peer& peer) {
    const Height ours = self.archive.blocks()[self.chain.best_header()].height;
    return peer.height.value > ours.value + headers_per_message_max;
}

void request_headers(Turn& turn, Peer& peer, GetHeaders question) {
    if (peer.headers_asked || turn.self.is_signed) return;
    peer.headers_seen = true;
    peer.headers_asked = HeaderRequest{.stage = RequestStage::asked, .asked_at = turn.now};
    turn.send(peer, std::move(question));
    watch_requests(turn, peer);
}

void note_answer(Peer& peer) {
    peer.headers_asked.reset();
    peer.unconnected = 0;
}

}  // namespace

void ask_headers_if_due(Turn& turn, Peer& peer) {
    if (peer.headers_seen) return;
    if (is_far_ahead(turn.self, peer)) {
        if (turn.self.header_lead) return;
        turn.self.header_lead = peer.id;
    }
    ask_headers(turn, peer, known_to_ask_from(turn.self));
}

void ask_headers(Turn& turn, Peer& peer, BlockIndex known) {
    if (peer.headers_asked) return;
    request_headers(turn, peer, {.locator = turn.self.archive.blocks().locator(known)});
}

void ask_headers_beyond(Turn& turn, Peer& peer, const BlockHash& end, BlockIndex start) {
    const BlockTree& blocks = turn.self.archive.blocks();
    note_answer(peer);
    GetHeaders question{.locator = blocks.locator(start)};
    if (const auto block = blocks.find(end)) {
        question.locator.insert(question.locator.begin(), *block);
    } else {
        question.beyond = end;
    }
    request_headers(turn, peer, std::move(question));
}

void ask_headers_again(Turn& turn, Peer& peer, BlockIndex start) {
    note_answer(peer);
    ask_headers(turn, peer, start);
}

void finish_header_request(Turn& turn, Peer& peer, std::size_t count, BlockIndex last) {
    note_answer(peer);
    if (count == headers_per_message_max) return ask_headers(turn, peer, last);
    pass_header_lead(turn, peer);
}

// Announcements may cross our request, so some more of them have an unknown parent until the answer
// arrives. The answer connects, because our locator ends with genesis.
void process_unconnected_headers(Turn& turn, Peer& peer, const BlockHeader& first,
                                 const BlockHeader& last) {
    const ParticipantState& self = turn.self;
    renew_quotas(turn, peer);
    const bool continues = peer.unconnected != 0 && first.previous == peer.last_unconnected;
    peer.last_unconnected = block_hash(last);
    if (!continues && ++peer.unconnected > unconnected_headers_max)
        return penalise(turn, peer, Misconduct::unconnected_headers);
    charge_useless_message(turn, peer);
    // Its miner may be that fast, so the connection ends before the credit does.
    if (continues && !peer.dropped && peer.useless_credit * 4 < useless_credit_max)
        return disconnect(turn, peer, Misconduct::no_longer_needed);
    // Such blocks do not raise our height, by which their quota grows.
    if (continues) peer.unasked_blocks = 0;
    const bool is_postponed =
        peer.future_header_at &&
        last.time > latest_time(self.ledger_time(turn.now), self.archive.parameters());
    if (!peer.dropped && !is_postponed) ask_headers(turn, peer, known_to_ask_from(turn.self));
}

void postpone_early_header(Turn& turn, Peer& peer, const BlockHeader& header,
                           const Rejection& rejection) {
    const std::string what = "header " + shown(block_hash(header));
    const Refusal refusal = Invalid{rejection};
    const bool is_repeated = peer.future_header_at || peer.clock_differs;
    turn.effects.notice(
        DataRefused{.from = peer.id, .what = what, .refusal = refusal, .is_routine = is_repeated});
    const std::int64_t time = header.time;
    const std::int64_t ahead_max = turn.self.archive.parameters().future_seconds_max;
    const Duration wait = from_unix_seconds(time - ahead_max) - turn.self.ledger_time(turn.now);
    // A time that was set stands still.
    const bool will_pass = !turn.self.set_ledger_time && wait < future_header_wait_max;
    peer.future_header_at = turn.now + (will_pass ? wait : future_header_wait_max);
    watch_requests(turn, peer);
}

void retry_future_header(Turn& turn, Peer& peer) {
    if (!peer.future_header_at || turn.now < *peer.future_header_at) return;
    peer.future_header_at.reset();
    ask_headers(turn, peer, known_to_ask_from(turn.self));
}

void give_up_headers(Turn& turn, Peer& peer) {
    peer.headers_asked->stage = RequestStage::given_up;
    pass_header_lead(turn, peer);
}

void pass_header_lead(Turn& turn, const Peer& peer) {
    if (turn.self.header_lead != peer.id) return;
    turn.self.header_lead.reset();
    for (Peer& other : turn.self.peers.greeted()) ask_headers_if_due(turn, other);
}

}  // namespace bezant
