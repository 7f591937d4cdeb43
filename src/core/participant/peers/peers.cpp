// SPDX-License-Identifier: Apache-2.0
#include "core/participant/peers/peers.hpp"

#include <algorithm>
#include <functional>

#include "core/base/check.hpp"
#include "core/base/prefetch.hpp"
#include "core/participant/limits.hpp"

namespace bezant {

namespace {

auto position(auto& entries, PeerId id) {
    return std::ranges::lower_bound(entries, id, {}, [](const auto& entry) { return entry.id; });
}

}  // namespace

Peer& Peers::add(PeerId id) {
    CHECK(entries_.size() < peers_max, "the driver accepts at most peers_max peers");
    const auto found = position(entries_, id);
    CHECK(found == entries_.end() || found->id != id, "the driver never reuses the id of a peer");
    auto peer = std::make_unique<Peer>();
    peer->id = id;
    peer->slot = static_cast<std::uint32_t>(entries_.size());
    if (!free_slots_.empty()) {
        std::ranges::pop_heap(free_slots_, std::greater{});
        peer->slot = free_slots_.back();
        free_slots_.pop_back();
    }
    return *entries_.insert(found, {.id = id, .peer = std::move(peer)})->peer;
}

void Peers::remove(PeerId id) {
    const auto found = position(entries_, id);
    CHECK(found != entries_.end() && found->id == id, "only a connected peer is removed");
    free_slots_.push_back(found->peer->slot);
    std::ranges::push_heap(free_slots_, std::greater{});
    entries_.erase(found);
}

Peer* Peers::search(PeerId id) const {
    const auto found = position(entries_, id);
    return found == entries_.end() || found->id != id ? nullptr : found->peer.get();
}

Peer* Peers::first_dropped() {
    const auto found =
        std::ranges::find_if(entries_, [](const auto& entry) { return entry.peer->dropped; });
    return found == entries_.end() ? nullptr : found->peer.get();
}

std::size_t Peers::memory_bytes() const {
    // A few entries are inside this object, whose owner counts them.
    const bool is_on_heap = entries_.capacity() > decltype(entries_){}.capacity();
    std::size_t bytes = (is_on_heap ? entries_.capacity() * sizeof(Entry) : 0) +
                        free_slots_.capacity() * sizeof(free_slots_.front());
    for (const auto& [id, peer] : entries_) {
        bytes += sizeof(Peer) + peer->blocks_asked.memory_bytes() +
                 peer->payments_asked.memory_bytes() +
                 peer->payments_waiting.capacity() * sizeof(TransactionIndex) +
                 peer->addresses_to_send.capacity() * sizeof(HeardAddress) +
                 (peer->presync ? peer->presync->memory_bytes() : 0) +
                 (peer->partial ? peer->partial->memory_bytes() : 0);
    }
    return bytes;
}

}  // namespace bezant
