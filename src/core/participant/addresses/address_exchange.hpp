// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/unordered/unordered_flat_set.hpp>
#include <cstddef>
#include <optional>
#include <vector>

#include "core/participant/addresses/address_buckets.hpp"
#include "core/participant/message.hpp"
#include "core/participant/peers/peer.hpp"

namespace bezant {

class Turn;

// Spreads addresses. A participant that dials asks once for addresses, and gets a sample. The
// sample is the same for everyone for a day, so that nobody can read the whole book or watch it
// change (fingerprinting). A peer that is evicted before it could ask gets the sample, too
// (core/participant/peers/inbound.hpp), and learns no more by that than by asking. A participant
// that can be dialled sends its own address to each peer now and then. Such news is passed on to
// two peers, which stay the same for an address all day, so that frequent repetition does not
// spread it further.
//
// On a small network nothing is held back: the answer has all addresses, news goes to all peers,
// and a participant sends its own address at once.
//
// Only peers with a known address take part, because the address book stores the source of each
// address (core/participant/addresses/address_book.hpp).

/// The state of a participant's exchange of addresses.
struct AddressExchange {
    /// The current sample.
    std::vector<HeardAddress> answer;
    std::optional<Time> answer_since;
    std::size_t known_at_answer = 0;  ///< number of known addresses when it was drawn

    /// Addresses passed on since `passed_on_since`.
    boost::unordered_flat_set<NetworkAddress, AddressHasher> passed_on;
    std::optional<Time> passed_on_since;

    [[nodiscard]] std::size_t memory_bytes() const;
};

/// Handles addresses from a peer: adds them to the book as far as its credit allows, and passes on
/// news of a few.
void process_addresses(Turn& turn, Peer& peer, std::vector<HeardAddress> addresses);

/// Answers a request for addresses with a sample of at most addresses_told_percent of all. Each
/// peer is answered once.
void answer_addresses(Turn& turn, Peer& peer);

/// Sends our own address to a peer after its hello, and asks one that we dialled for others.
void begin_exchange(Turn& turn, Peer& peer);

/// Sends our own address to every peer now and then. Called by the same timer as tend_dials.
void announce_own_address(Turn& turn);

/// Handles a peer's timer: sends the addresses gathered for it.
void send_addresses(Turn& turn, Peer& peer);

}  // namespace bezant
