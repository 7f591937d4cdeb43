// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "core/base/check.hpp"
#include "core/base/prefetch.hpp"
#include "core/participant/event.hpp"
#include "sim/links/link.hpp"
#include "sim/observer.hpp"

namespace bezant::sim {

/// The open connections of a participant: the link of each, by the number under which the
/// participant knows it. Numbers ascend from 0 and are never used again. Closed connections take no
/// memory.
class alignas(cache_line_bytes / 2) OpenConnections {
public:
    using EdgeIndex = std::uint32_t;

    /// An open connection, with all that sending a message reads and writes, in one cache line.
    struct alignas(cache_line_bytes) Entry {
        PeerId peer;
        EdgeIndex edge = 0;
        ParticipantId other = 0;  ///< the participant at the other end
        PeerId peer_of_other{};   ///< the number under which that one knows the connection
        LinkDirection direction{};
        // The members of LinkQuality that differ between links.
        Duration latency{};
        const LatencyLaw* law = nullptr;
        std::uint64_t bandwidth_bps = 0;
    };

    /// Adds a connection under the next number.
    PeerId add(EdgeIndex edge) {
        entries_.push_back({.peer = PeerId{next_}, .edge = edge});
        ++newest_;
        return PeerId{next_++};
    }

    /// Removes a connection, which must be open.
    void remove(PeerId peer) {
        entries_.erase(entries_.begin() + static_cast<std::ptrdiff_t>(offset_of(peer)));
        newest_ = std::min(newest_, age_of(peer));
    }
    [[nodiscard]] bool contains(PeerId peer) const {
        return age_of(peer) < newest_ || search(peer) < size();
    }

    /// The entry of a connection, which must be open.
    [[nodiscard]] Entry& operator[](PeerId peer) { return entries_[offset_of(peer)]; }

    /// The link of a connection, which must be open.
    [[nodiscard]] EdgeIndex edge(PeerId peer) const { return entries_[offset_of(peer)].edge; }

    /// Prefetches the entry that a search for this connection reads first.
    void prefetch_entry(PeerId peer) const {
        prefetch_line(entries_.data() + (age_of(peer) < newest_ ? offset_of(peer) : size() / 2));
    }

    [[nodiscard]] std::size_t size() const { return entries_.size(); }

private:
    /// How many connections were added after this one. It wraps around for a number not yet given.
    [[nodiscard]] std::uint32_t age_of(PeerId peer) const { return next_ - 1 - peer.value; }

    /// Takes O(1) if no newer connection has ended, else O(log size).
    [[nodiscard]] std::size_t offset_of(PeerId peer) const {
        if (age_of(peer) < newest_) return size() - 1 - age_of(peer);
        const std::size_t offset = search(peer);
        CHECK(offset < size(), "only an open connection is used or closed");
        return offset;
    }

    /// Returns size() if the connection is not open.
    [[nodiscard, gnu::noinline]] std::size_t search(PeerId peer) const {
        const auto found = std::ranges::lower_bound(entries_, peer, {}, &Entry::peer);
        if (found == entries_.end() || found->peer != peer) return size();
        return static_cast<std::size_t>(found - entries_.begin());
    }

    std::vector<Entry> entries_;  ///< by number
    std::uint32_t next_ = 0;
    std::uint32_t newest_ = 0;  ///< how many of the last connections are open without a gap
};

}  // namespace bezant::sim
