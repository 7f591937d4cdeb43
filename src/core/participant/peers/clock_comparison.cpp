// SPDX-License-Identifier: Apache-2.0
#include "core/participant/peers/clock_comparison.hpp"

#include <algorithm>
#include <vector>

#include "core/participant/limits.hpp"
#include "core/participant/participant_state.hpp"
#include "core/participant/peers/liveness.hpp"
#include "core/participant/turn.hpp"

namespace bezant {

namespace {

Duration size_of(Duration difference) { return std::max(difference, Duration{} - difference); }

/// Whether participants whose clocks differ by this much accept each other's blocks.
bool is_tolerated(const ParticipantState& self, Duration difference) {
    return size_of(difference) <= seconds(self.archive.parameters().future_seconds_max);
}

/// Returns how far the clocks of most peers are ahead of ours; zero if the difference is tolerated.
Duration common_difference(ParticipantState& self) {
    std::vector<Duration> differences;
    for (const Peer& peer : self.peers.greeted()) {
        if (peer.clock) differences.push_back(peer.clock->ahead);
    }
    if (differences.empty()) return self.clock_difference;
    const auto middle =
        differences.begin() + static_cast<std::ptrdiff_t>((differences.size() - 1) / 2);
    std::ranges::nth_element(differences, middle, {}, size_of);
    return is_tolerated(self, *middle) ? Duration{} : *middle;
}

void send_time(Turn& turn, const Peer& peer, ClockMessage::Role role) {
    const Time time = std::clamp(turn.self.ledger_time(turn.now), Time{}, ClockMessage::time_max);
    turn.send(peer, ClockMessage{.time = time, .role = role});
}

bool contradicts(const ParticipantState& self, const Peer& peer, Duration ahead) {
    return !is_tolerated(self, (ahead - peer.clock.value_or(PeerClock{}).ahead) * 2);
}

/// Our own clock may have been set since the others were asked. Each is asked seldom, so that no
/// peer can make us flood them.
void ask_those_that_agreed(Turn& turn) {
    constexpr Duration spacing = seconds(10);
    for (Peer& other : turn.self.peers.greeted()) {
        if (other.clock && !other.clock_differs &&
            size_of(turn.now - other.clock->since) >= spacing)
            ask_time(turn, other);
    }
}

void believe(Turn& turn, Peer& peer, Duration ahead) {
    peer.clock = PeerClock{.ahead = ahead, .since = turn.now};
    peer.clock_differs = !is_tolerated(turn.self, ahead);
    if (peer.clock_differs) {
        watch_requests(turn, peer);
        ask_those_that_agreed(turn);
    }
    if (peer.clock_differs || turn.self.clock_difference != Duration{})
        report_clock_difference(turn);
}

}  // namespace

void report_clock_difference(Turn& turn) {
    ParticipantState& self = turn.self;
    const Duration difference = common_difference(self);
    if (is_tolerated(self, difference - self.clock_difference)) return;
    self.clock_difference = difference;
    turn.effects.notice(ClockDiffers{.peers_ahead = difference});
}

void tell_time(Turn& turn, const Peer& peer) {
    send_time(turn, peer, ClockMessage::Role::statement);
}

void ask_time(Turn& turn, Peer& peer) {
    if (!peer.states_time || peer.time_asked_at) return;
    peer.time_asked_at = turn.self.ledger_time(turn.now);
    send_time(turn, peer, ClockMessage::Role::question);
}

void process_clock(Turn& turn, Peer& peer, const ClockMessage& message) {
    using enum ClockMessage::Role;
    peer.states_time = true;
    if (message.role == question) send_time(turn, peer, answer);
    const Duration least = message.time - turn.self.ledger_time(turn.now);
    if (message.role == answer && peer.time_asked_at) {
        const Duration most = message.time - *peer.time_asked_at;
        peer.time_asked_at.reset();
        return believe(turn, peer, std::max(least, std::min(most, Duration{})));
    }
    if (contradicts(turn.self, peer, least)) return ask_time(turn, peer);
    // A signed network tolerates any difference, but dates its blocks by these clocks.
    if (!peer.clock) believe(turn, peer, turn.self.is_signed ? least : Duration{});
}

void compare_clocks(Turn& turn, Peer& peer, std::uint32_t block_time, bool is_announced) {
    const Duration ahead = from_unix_seconds(block_time) - turn.self.ledger_time(turn.now);
    const bool is_early = ahead > Duration{} && !is_tolerated(turn.self, ahead);
    if (is_early || (is_announced && contradicts(turn.self, peer, ahead))) ask_time(turn, peer);
}

}  // namespace bezant
