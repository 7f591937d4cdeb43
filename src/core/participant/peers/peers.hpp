// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/container/small_vector.hpp>
#include <cstdint>
#include <memory>
#include <ranges>
#include <vector>

#include "core/participant/peers/peer.hpp"

namespace bezant {

/// The connected peers, always visited in the order of their ids. A reference stays valid until its
/// peer is removed.
class Peers {
public:
    /// Adds a peer, with the lowest free slot. The id must be new, and there must be fewer than
    /// peers_max peers.
    Peer& add(PeerId id);
    void remove(PeerId id);

    /// Returns null if no such peer is connected. O(1) if ids count from 0 and no older peer has
    /// left, else O(log n).
    [[nodiscard]] Peer* find(PeerId id) const {
        const bool is_at_own_index = id.value < entries_.size() && entries_[id.value].id == id;
        return is_at_own_index ? entries_[id.value].peer.get() : search(id);
    }

    /// Returns a peer that was disconnected but not yet removed; null if there is none. Linear.
    [[nodiscard]] Peer* first_dropped();

    [[nodiscard]] std::size_t size() const { return entries_.size(); }
    [[nodiscard]] std::size_t memory_bytes() const;

    /// All peers, including those that were disconnected in this turn.
    [[nodiscard]] auto all() {
        return entries_ | std::views::transform([](auto& entry) -> Peer& { return *entry.peer; });
    }
    [[nodiscard]] auto all() const {
        return entries_ |
               std::views::transform([](const auto& entry) -> const Peer& { return *entry.peer; });
    }

    /// The peers to which messages can be sent: they have sent their hello, and are connected.
    [[nodiscard]] auto greeted() {
        return all() |
               std::views::filter([](const Peer& peer) { return peer.greeted && !peer.dropped; });
    }

private:
    /// The id is stored beside the pointer, so that a search reads no other peers.
    struct Entry {
        PeerId id;
        std::unique_ptr<Peer> peer;
    };

    [[nodiscard]] Peer* search(PeerId id) const;

    /// Ordered by id. The first eight lie in the participant itself, which saves a page of memory
    /// that each event would read.
    boost::container::small_vector<Entry, 8> entries_;
    std::vector<std::uint32_t> free_slots_;  // a heap, lowest first
};

}  // namespace bezant
