// SPDX-License-Identifier: Apache-2.0
#include "core/participant/addresses/address_exchange.hpp"

#include <algorithm>
#include <utility>

#include "core/ledger/codec.hpp"
#include "core/participant/addresses/network_address_codec.hpp"
#include "core/participant/limits.hpp"
#include "core/participant/participant_state.hpp"
#include "core/participant/secret_choice.hpp"
#include "core/participant/turn.hpp"

namespace bezant {

namespace {

constexpr Duration hearsay_penalty = seconds(7'200);
constexpr Duration a_day = seconds(86'400);
/// An impossible time is replaced by this long ago, as in Bitcoin Core.
constexpr Duration age_of_invalid_times = a_day * 5;
constexpr std::uint32_t earliest_valid_time = 100'000'000;  ///< in 1973

bool takes_part(const Peer& peer) {
    return peer.address && !peer.dropped && peer.purpose != ConnectionPurpose::feeler;
}

/// Whether the moment lies within `span` before now. A moment in the future, after the clock was
/// set back, does not.
bool is_within(const Turn& turn, std::optional<Time> moment, Duration span) {
    return moment && *moment <= turn.now && turn.now - *moment < span;
}

void grow_credit(const Turn& turn, Peer& peer) {
    if (peer.credited_at && *peer.credited_at < turn.now)
        peer.address_credit =
            std::min(address_credit_max, peer.address_credit + (turn.now - *peer.credited_at));
    peer.credited_at = turn.now;
}

void correct_time(const Turn& turn, HeardAddress& heard) {
    if (heard.heard_at <= earliest_valid_time ||
        heard.heard_at > seconds_of(turn.now + address_fresh))
        heard.heard_at = seconds_of(turn.now - age_of_invalid_times);
}

void gather(const Turn& turn, Peer& peer, const HeardAddress& heard) {
    if (peer.addresses_to_send.size() >= addresses_per_message_max) return;
    peer.addresses_to_send.push_back(heard);
    if (std::exchange(peer.sending_addresses, true)) return;
    const Duration mean =
        turn.self.is_on_small_network() ? milliseconds(500) : turn.self.options.address_interval;
    turn.wake(TimerKind::send_addresses, peer, turn.self.address_random.exponential(mean));
}

/// Marks the address as passed on. Returns false if it already was today.
bool mark_passed_on(const Turn& turn, const NetworkAddress& address) {
    AddressExchange& exchange = turn.self.exchange;
    const bool full = exchange.passed_on.size() >= passed_on_addresses_max;
    if (full || !is_within(turn, exchange.passed_on_since, a_day)) {
        exchange.passed_on.clear();
        exchange.passed_on_since = turn.now;
    }
    return exchange.passed_on.insert(address).second;
}

/// Returns the peer's rank for an address today. The peers with the two greatest ranks get it.
std::uint64_t relay_rank(const Turn& turn, const NetworkAddress& address, const Peer& peer) {
    Bytes things;
    Encoder out{things};
    encode(out, address);
    out.u64(static_cast<std::uint64_t>(turn.now.microseconds / a_day.microseconds));
    out.u32(peer.id.value);
    return secret_choice(turn.self.addresses.secret(), SecretPurpose::address_relay, things);
}

void pass_on(const Turn& turn, const Peer& from, const HeardAddress& heard) {
    if (!mark_passed_on(turn, heard.address)) return;
    std::vector<std::pair<std::uint64_t, Peer*>> ranks;
    for (Peer& peer : turn.self.peers.greeted()) {
        if (takes_part(peer) && &peer != &from)
            ranks.emplace_back(relay_rank(turn, heard.address, peer), &peer);
    }
    std::ranges::sort(ranks, std::ranges::greater{}, [](const auto& rank) { return rank.first; });
    const std::size_t fanout = turn.self.is_on_small_network() ? peers_max : address_relay_fanout;
    for (std::size_t i = 0; i < std::min(fanout, ranks.size()); ++i)
        gather(turn, *ranks[i].second, heard);
}

/// Puts the peer's host in place of an unspecified one, and notes the port at which it listens.
void recognise_sender(const Turn& turn, Peer& peer, HeardAddress& heard, bool is_first) {
    // On a small network an inbound peer names itself first; later ones may share its host.
    const bool is_own = is_unspecified(heard.address.host) ||
                        (is_first && heard.address.host == peer.address->host);
    if (!is_own) return;
    heard = {.address = {peer.address->host, heard.address.port}, .heard_at = seconds_of(turn.now)};
    peer.listening_port = heard.address.port;
}

/// Members of one campus fall into one bucket, where two may want the same position. A small
/// network needs them all, so such an address tries the buckets of other sources.
void find_other_bucket(const Turn& turn, const HeardAddress& heard) {
    constexpr std::uint16_t attempts = 8;
    AddressBook& book = turn.self.addresses;
    if (book.size() >= addresses_per_message_max) return;
    for (std::uint16_t i = 1; i <= attempts && book.find(heard.address) == nullptr; ++i)
        book.add(heard, {ipv4_host(127, 0, 0, 1), i}, hearsay_penalty, turn.now,
                 turn.self.address_random);
}

void take_address(const Turn& turn, const Peer& peer, const HeardAddress& heard, bool news) {
    ParticipantState& self = turn.self;
    if (heard.address == self.options.advertised_address ||
        !is_routable(heard.address, self.addresses.realm()))
        return;
    // The loopback address of another machine means nothing here.
    if (self.is_on_small_network() && is_loopback(heard.address.host) &&
        !is_loopback(peer.address->host))
        return;
    self.addresses.add(heard, *peer.address, hearsay_penalty, turn.now, self.address_random);
    if (self.is_on_small_network()) find_other_bucket(turn, heard);
    if (news && seconds_of(turn.now - address_fresh) < heard.heard_at) pass_on(turn, peer, heard);
}

void announce_own_address(const Turn& turn, Peer& peer) {
    const auto& own = turn.self.options.advertised_address;
    if (!own || !takes_part(peer)) return;
    const HeardAddress heard{.address = *own, .heard_at = seconds_of(turn.now)};
    if (turn.self.is_on_small_network()) return turn.send(peer, Addresses{.addresses = {heard}});
    gather(turn, peer, heard);
}

/// Returns the addresses of the other peers, which may count as terrible after a long absence, and
/// those of the book.
std::vector<HeardAddress> all_addresses(const Turn& turn, const Peer& asker) {
    ParticipantState& self = turn.self;
    std::vector<HeardAddress> all;
    for (const Peer& peer : self.peers.greeted()) {
        if (&peer != &asker && peer.listening_port != 0 && all.size() < addresses_per_message_max)
            all.push_back({{peer.address->host, peer.listening_port}, seconds_of(turn.now)});
    }
    const auto known = self.addresses.sample(addresses_per_message_max - all.size(), turn.now,
                                             self.address_random);
    all.insert(all.end(), known.begin(), known.end());
    return all;
}

/// Draws a new sample after a day, or when twice as many addresses are known. Otherwise a new
/// participant would answer with an empty sample all day.
void draw_answer(const Turn& turn) {
    ParticipantState& self = turn.self;
    AddressExchange& exchange = self.exchange;
    const std::size_t known = self.addresses.size();
    const bool outgrown = known > 0 && known >= 2 * exchange.known_at_answer;
    if (!outgrown && is_within(turn, exchange.answer_since, addresses_told_for)) return;
    const std::size_t share = (known * addresses_told_percent + 99) / 100;
    exchange.answer = self.addresses.sample(std::min(share, addresses_per_message_max), turn.now,
                                            self.address_random);
    exchange.answer_since = turn.now;
    exchange.known_at_answer = known;
}

}  // namespace

std::size_t AddressExchange::memory_bytes() const {
    return answer.capacity() * sizeof(HeardAddress) +
           passed_on.bucket_count() * sizeof(NetworkAddress);
}

// Addresses beyond the peer's credit are ignored. Which ones is random, so that nobody can choose
// whose addresses are lost.
void process_addresses(Turn& turn, Peer& peer, std::vector<HeardAddress> addresses) {
    // A peer may name itself before it answers.
    const bool names_itself = addresses.size() == 1 && is_unspecified(addresses[0].address.host);
    const bool asked = !names_itself && std::exchange(peer.addresses_asked, false);
    if (!takes_part(peer)) return;
    const bool news = !asked && addresses.size() <= addresses_passed_on_max;
    const bool is_first = turn.self.is_on_small_network() && !peer.outbound && !peer.credited_at &&
                          addresses.size() == 1;
    grow_credit(turn, peer);
    turn.self.address_random.shuffle(addresses);
    for (HeardAddress& heard : addresses) {
        if (peer.address_credit < address_credit_each) return;
        peer.address_credit = peer.address_credit - address_credit_each;
        correct_time(turn, heard);
        recognise_sender(turn, peer, heard, is_first);
        take_address(turn, peer, heard, news);
    }
}

void answer_addresses(Turn& turn, Peer& peer) {
    peer.addresses_answered = true;
    if (turn.self.is_on_small_network())
        return turn.send(peer, Addresses{.addresses = all_addresses(turn, peer)});
    draw_answer(turn);
    turn.send(peer, Addresses{.addresses = turn.self.exchange.answer});
}

void begin_exchange(Turn& turn, Peer& peer) {
    if (!takes_part(peer)) return;
    const bool asks_named = turn.self.options.outbound_slots > 0;
    if (peer.purpose == ConnectionPurpose::slot || (peer.outbound && asks_named)) {
        peer.addresses_asked = true;
        peer.address_credit = peer.address_credit + address_credit_max;
        turn.send(peer, GetAddresses{});
    }
    announce_own_address(turn, peer);
}

void announce_own_address(Turn& turn) {
    if (!turn.self.options.advertised_address) return;
    for (Peer& peer : turn.self.peers.greeted()) {
        if (is_due(turn, a_day)) announce_own_address(turn, peer);
    }
}

void send_addresses(Turn& turn, Peer& peer) {
    peer.sending_addresses = false;
    turn.send(peer, Addresses{.addresses = std::exchange(peer.addresses_to_send, {})});
}

}  // namespace bezant
