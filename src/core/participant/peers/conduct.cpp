// SPDX-License-Identifier: Apache-2.0
#include "core/participant/peers/conduct.hpp"

#include <algorithm>
#include <utility>

#include "core/participant/limits.hpp"
#include "core/participant/participant_state.hpp"
#include "core/participant/turn.hpp"

namespace bezant {

std::uint32_t conduct_score(Misconduct misconduct) {
    switch (misconduct) {
        case Misconduct::unrequested_data:
        case Misconduct::unexpected_message:
            return conduct_score_max / 5;
        case Misconduct::withheld_data:
            return conduct_score_max / 2;
        case Misconduct::malformed_message:
        case Misconduct::too_large_message:
        case Misconduct::invalid_header:
        case Misconduct::invalid_block:
        case Misconduct::invalid_payment:
        case Misconduct::unconnected_headers:
        case Misconduct::flooding:
        case Misconduct::silent:
        case Misconduct::wrong_network:
        case Misconduct::self:
        case Misconduct::no_longer_needed:
        case Misconduct::no_room:
        case Misconduct::old_protocol:
            return conduct_score_max;
    }
    CHECK(false, "all kinds of misconduct are listed above");
}

void penalise(Turn& turn, Peer& peer, Misconduct misconduct) {
    if (turn.now - peer.penalised_at > conduct_memory) peer.score = 0;
    peer.penalised_at = turn.now;
    peer.score += conduct_score(misconduct);
    if (peer.score >= conduct_score_max) disconnect_for_misconduct(turn, peer, misconduct);
}

void penalise_for(Turn& turn, Peer& peer, Misconduct misconduct, const std::string& what,
                  Rejection rejection) {
    const Refusal refusal = Invalid{std::move(rejection)};
    turn.effects.notice(DataRefused{.from = peer.id, .what = what, .refusal = refusal});
    penalise(turn, peer, misconduct);
}

void report_routine_refusal(Turn& turn, const Peer& peer, const std::string& what,
                            Rejection rejection) {
    const Refusal refusal = Invalid{std::move(rejection)};
    turn.effects.notice(
        DataRefused{.from = peer.id, .what = what, .refusal = refusal, .is_routine = true});
}

void charge_useless_message(Turn& turn, Peer& peer, std::uint64_t times) {
    // After the clock was set back, the stored moment is in the future.
    const Duration since = turn.now - peer.useless_credited_at;
    if (since > Duration{})
        peer.useless_credit = std::min(useless_credit_max, peer.useless_credit + since);
    peer.useless_credited_at = turn.now;
    const auto cost = useless_credit_each * static_cast<std::int64_t>(times);
    if (peer.useless_credit < cost) return penalise(turn, peer, Misconduct::flooding);
    peer.useless_credit = peer.useless_credit - cost;
}

void disconnect(Turn& turn, Peer& peer, Misconduct why) {
    peer.dropped = true;
    turn.self.peers_dropped = true;
    turn.effects.disconnect(peer.id, why);
}

void disconnect_for_misconduct(Turn& turn, Peer& peer, Misconduct why) {
    if (peer.dropped) return;
    disconnect(turn, peer, why);
    const bool may_be_innocent = why == Misconduct::silent || why == Misconduct::withheld_data;
    if (peer.outbound && peer.address && !may_be_innocent)
        turn.self.outbound.shunned.add(*peer.address);
    turn.effects.notice(PeerDropped{.peer = peer.id, .misconduct = why});
}

}  // namespace bezant
