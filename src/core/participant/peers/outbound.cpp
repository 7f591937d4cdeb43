// SPDX-License-Identifier: Apache-2.0
#include "core/participant/peers/outbound.hpp"

#include <algorithm>
#include <optional>

#include "core/participant/participant_state.hpp"
#include "core/participant/peers/conduct.hpp"
#include "core/participant/peers/lagging_peers.hpp"
#include "core/participant/turn.hpp"

namespace bezant {

namespace {

constexpr std::int64_t rest_seconds = 60;
constexpr std::uint32_t rest_doublings_max = 8;

/// Whether the network is small and signed, so that payments wait while its nodes are apart.
bool is_in_club(const ParticipantState& self) {
    return self.is_signed && self.is_on_small_network();
}

bool fills_slot(const Peer& peer) {
    return peer.purpose == ConnectionPurpose::slot && !peer.dropped;
}

std::size_t dials_for(const ParticipantState& self, ConnectionPurpose purpose) {
    return static_cast<std::size_t>(
        std::ranges::count(self.outbound.dials, purpose, &Dial::purpose));
}

std::size_t peers_for(const ParticipantState& self, ConnectionPurpose purpose) {
    return static_cast<std::size_t>(std::ranges::count_if(self.peers.all(), [&](const Peer& peer) {
        return peer.purpose == purpose && !peer.dropped;
    }));
}

std::size_t slots_in_use(const ParticipantState& self) {
    return dials_for(self, ConnectionPurpose::slot) + peers_for(self, ConnectionPurpose::slot);
}

/// One slot more than usual while a peer must be replaced.
std::size_t slots_to_fill(ParticipantState& self) {
    return self.options.outbound_slots + (find_lagging_peer(self) != nullptr ? 1U : 0U);
}

bool is_connected_to(const ParticipantState& self, const NetworkAddress& address) {
    return std::ranges::any_of(self.peers.all(), [&](const Peer& peer) {
        return !peer.dropped && peer.address && peer.address->host == address.host &&
               (peer.address->port == address.port || peer.listening_port == address.port);
    });
}

bool has_slot_in_group_of(const ParticipantState& self, const NetworkAddress& address) {
    const NetworkGroup group = group_of(address);
    return std::ranges::any_of(self.peers.all(),
                               [&](const Peer& peer) {
                                   return fills_slot(peer) && group_of(*peer.address) == group;
                               }) ||
           std::ranges::any_of(self.outbound.dials, [&](const Dial& dial) {
               return dial.purpose == ConnectionPurpose::slot && group_of(dial.address) == group;
           });
}

/// Whether the address was dialled too recently. After the clock was set back, the time of the last
/// dial is in the future, and does not count.
bool is_resting(const Turn& turn, const NetworkAddress& address) {
    const KnownAddress* known = turn.self.addresses.find(address);
    if (known == nullptr) return false;
    const std::int64_t since = std::int64_t{seconds_of(turn.now)} - std::int64_t{known->tried_at};
    // A member that has answered before is dialled every second. Other addresses may be our own, or
    // those of nodes that refuse us, and each attempt there costs a handshake.
    if (is_in_club(turn.self) && known->succeeded_at != 0) return since == 0;
    const std::uint32_t doublings_max = turn.self.is_on_small_network() ? 0 : rest_doublings_max;
    const std::int64_t rest = rest_seconds << std::min(known->failures, doublings_max);
    return since >= 0 && since < rest;
}

/// Whether the address may be dialled now, for any purpose.
bool can_be_dialled(const Turn& turn, const NetworkAddress& address) {
    const ParticipantState& self = turn.self;
    const bool dialled = std::ranges::find(self.outbound.dials, address, &Dial::address) !=
                         self.outbound.dials.end();
    return !dialled && is_routable(address, self.addresses.realm()) &&
           address != self.options.advertised_address && !self.outbound.shunned.contains(address) &&
           !is_connected_to(self, address) && !is_resting(turn, address);
}

bool suits_slot(const Turn& turn, const NetworkAddress& address) {
    return can_be_dialled(turn, address) &&
           (turn.self.is_on_small_network() || !has_slot_in_group_of(turn.self, address));
}

/// Dials an address. Its failure counts only while we reach other peers; otherwise we may be cut
/// off.
void dial(Turn& turn, const NetworkAddress& address, ConnectionPurpose purpose) {
    ParticipantState& self = turn.self;
    const std::size_t reached = peers_for(self, ConnectionPurpose::slot);
    self.addresses.called(
        address, reached >= std::min<std::size_t>(2, self.options.outbound_slots - 1), turn.now);
    self.outbound.dials.push_back({.address = address, .purpose = purpose});
    turn.effects.dial(address);
}

std::optional<NetworkAddress> next_anchor(const Turn& turn) {
    std::vector<NetworkAddress>& anchors = turn.self.outbound.anchors;
    while (!anchors.empty()) {
        const NetworkAddress anchor = anchors.front();
        anchors.erase(anchors.begin());
        if (suits_slot(turn, anchor)) return anchor;
    }
    return std::nullopt;
}

template <class Suits>
std::optional<NetworkAddress> draw(const Turn& turn, AddressBook::Among among, Suits&& suits) {
    ParticipantState& self = turn.self;
    for (std::size_t i = 0; i < draws_per_dial_max; ++i) {
        const auto drawn = self.addresses.draw(among, turn.now, self.address_random);
        if (!drawn || suits(*drawn)) return drawn;
    }
    return std::nullopt;
}

/// Looks at each address of a small book. A draw would seldom find one that has just failed.
std::optional<NetworkAddress> next_member(const Turn& turn) {
    ParticipantState& self = turn.self;
    if (self.addresses.size() > addresses_per_message_max) return std::nullopt;
    for (const HeardAddress& heard :
         self.addresses.sample(addresses_per_message_max, turn.now, self.address_random)) {
        if (suits_slot(turn, heard.address)) return heard.address;
    }
    return std::nullopt;
}

std::optional<NetworkAddress> next_for_slot(const Turn& turn) {
    if (const auto anchor = next_anchor(turn)) return anchor;
    if (const auto member = is_in_club(turn.self) ? next_member(turn) : std::nullopt) return member;
    return draw(turn, AddressBook::Among::all,
                [&](const NetworkAddress& address) { return suits_slot(turn, address); });
}

/// Returns a tried address whose slot another one is waiting for, if it can be dialled. If we are
/// connected to it, no dial is needed.
std::optional<NetworkAddress> next_contested(const Turn& turn) {
    ParticipantState& self = turn.self;
    const auto contested = self.addresses.draw_contested(self.address_random);
    if (contested && is_connected_to(self, *contested))
        self.addresses.succeeded(*contested, turn.now);
    return contested && can_be_dialled(turn, *contested) ? contested : std::nullopt;
}

std::optional<NetworkAddress> next_for_feeler(const Turn& turn) {
    if (const auto contested = next_contested(turn)) return contested;
    return draw(turn, AddressBook::Among::only_new,
                [&](const NetworkAddress& address) { return can_be_dialled(turn, address); });
}

/// Disconnects dialled peers that have not sent their hello in time, so that they neither keep a
/// slot nor delay feelers.
void disconnect_silent_peers(Turn& turn) {
    for (Peer& peer : turn.self.peers.all()) {
        const bool was_dialled =
            peer.purpose == ConnectionPurpose::slot || peer.purpose == ConnectionPurpose::feeler;
        if (was_dialled && !peer.greeted && !peer.dropped &&
            turn.now - peer.connected_at > hello_wait_max)
            disconnect(turn, peer, Misconduct::silent);
    }
}

void fill_slots(Turn& turn) {
    const std::size_t wanted = slots_to_fill(turn.self);
    while (slots_in_use(turn.self) < wanted) {
        const auto address = next_for_slot(turn);
        if (!address) return;
        dial(turn, *address, ConnectionPurpose::slot);
    }
}

void consider_feeler(Turn& turn) {
    const ParticipantState& self = turn.self;
    const bool slots_free = slots_in_use(self) < self.options.outbound_slots;
    const bool has_feeler =
        dials_for(self, ConnectionPurpose::feeler) + peers_for(self, ConnectionPurpose::feeler) >=
        feelers_max;
    const Duration mean = self.options.feeler_interval;
    if (slots_free || has_feeler || mean <= Duration{} || !is_due(turn, mean)) return;
    if (const auto address = next_for_feeler(turn)) dial(turn, *address, ConnectionPurpose::feeler);
}

}  // namespace

std::size_t Outbound::memory_bytes() const {
    return dials.capacity() * sizeof(Dial) +
           (anchors.capacity() + kept_anchors.capacity()) * sizeof(NetworkAddress) +
           shunned.memory_bytes();
}

void tend_dials(Turn& turn) {
    if (turn.self.options.outbound_slots == 0) return;
    turn.self.addresses.resolve_collisions(turn.now);
    disconnect_silent_peers(turn);
    // The watch ends in a request for headers, which is misconduct on a signed network.
    if (!is_in_club(turn.self)) watch_chains(turn);
    replace_lagging_peer(turn);
    fill_slots(turn);
    consider_feeler(turn);
}

bool is_due(const Turn& turn, Duration mean) {
    const Duration interval = turn.self.options.dial_interval;
    return turn.self.address_random.chance(static_cast<std::uint64_t>(interval.microseconds),
                                           static_cast<std::uint64_t>(mean.microseconds));
}

ConnectionPurpose take_answered_dial(Turn& turn, const NetworkAddress& address) {
    std::vector<Dial>& dials = turn.self.outbound.dials;
    const auto answered = std::ranges::find(dials, address, &Dial::address);
    if (answered == dials.end()) return ConnectionPurpose::ordered;
    const ConnectionPurpose purpose = answered->purpose;
    dials.erase(answered);
    return purpose;
}

void remove_failed_dial(Turn& turn, const NetworkAddress& address) {
    std::erase_if(turn.self.outbound.dials,
                  [&](const Dial& dial) { return dial.address == address; });
}

void record_greeting(Turn& turn, Peer& peer) {
    turn.self.addresses.succeeded(*peer.address, turn.now);
    if (peer.purpose == ConnectionPurpose::feeler)
        disconnect(turn, peer, Misconduct::no_longer_needed);
}

void record_departure(Turn& turn, const Peer& peer) {
    if (peer.greeted) turn.self.addresses.seen(*peer.address, turn.now);
}

std::vector<NetworkAddress> anchors_of(const ParticipantState& self) {
    std::vector<const Peer*> oldest;
    for (const Peer& peer : self.peers.all()) {
        if (fills_slot(peer) && peer.greeted) oldest.push_back(&peer);
    }
    std::ranges::stable_sort(oldest, {}, &Peer::connected_at);
    if (oldest.empty()) return self.outbound.kept_anchors;
    std::vector<NetworkAddress> anchors;
    for (const Peer* peer : oldest) {
        if (anchors.size() < anchors_max) anchors.push_back(*peer->address);
    }
    return anchors;
}

}  // namespace bezant
