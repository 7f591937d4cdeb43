// SPDX-License-Identifier: Apache-2.0
#include "core/participant/peers/clock_comparison.hpp"

#include <algorithm>
#include <vector>

#include "core/participant/limits.hpp"
#include "core/participant/participant_state.hpp"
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
        if (peer.clock && peer.clock->is_sure) differences.push_back(peer.clock->ahead);
    }
    if (differences.empty()) return self.clock_difference;
    const auto middle =
        differences.begin() + static_cast<std::ptrdiff_t>((differences.size() - 1) / 2);
    std::ranges::nth_element(differences, middle, {}, size_of);
    return is_tolerated(self, *middle) ? Duration{} : *middle;
}

void tell_difference(Turn& turn) {
    ParticipantState& self = turn.self;
    const Duration difference = common_difference(self);
    if (is_tolerated(self, difference - self.clock_difference)) return;
    self.clock_difference = difference;
    turn.effects.notice(ClockDiffers{.peers_ahead = difference});
}

}  // namespace

void compare_clocks(Turn& turn, Peer& peer, std::uint32_t block_time, bool is_announced) {
    const Duration ahead = from_unix_seconds(block_time) - turn.self.ledger_time(turn.now);
    const bool is_old = ahead < Duration{} && !is_tolerated(turn.self, ahead);
    if (is_old && !is_announced) return;
    if (!peer.clock || size_of(ahead - peer.clock->ahead) > block_age_spread_max)
        peer.clock = PeerClock{.ahead = ahead, .since = turn.now};
    peer.clock->is_sure = !is_old || turn.now - peer.clock->since >= old_blocks_apart_min;
    // While no difference is reported, one more peer that agrees with us changes nothing.
    const bool was_right = turn.self.clock_difference == Duration{};
    if (!was_right || !is_tolerated(turn.self, ahead)) tell_difference(turn);
}

}  // namespace bezant
