// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/container/small_vector.hpp>
#include <boost/unordered/unordered_flat_map.hpp>
#include <optional>

#include "core/chain/fact_index.hpp"
#include "core/chain/held_facts.hpp"
#include "core/chain/tables/dense_map.hpp"
#include "core/participant/event.hpp"
#include "core/participant/limits.hpp"

namespace bezant {

/// The announced payments that have not arrived, the peer that must send each, and the other peers
/// that announced it. Only one peer is asked at a time, so that a payment crosses each
/// participant's links about once. If it fails, the next one is asked. (Bitcoin Core's txrequest.h,
/// without its preferences.)
class PaymentRequests {
public:
    /// Records that a peer has announced a payment that is not here. Returns true if the payment is
    /// now assigned to this peer, and false if another peer was first, or too many payments are
    /// wanted.
    bool announced(TransactionIndex payment, PeerId peer);

    /// Prefetches what a search for this payment reads.
    void prefetch_entry(TransactionIndex payment) const { wanted_.prefetch_entry(payment); }
    [[nodiscard]] bool wanted(TransactionIndex payment) const { return wanted_.contains(payment); }
    /// Whether other peers have announced the payment, too.
    [[nodiscard]] bool has_others(TransactionIndex payment) const;
    /// Whether the payment is assigned to this peer.
    [[nodiscard]] bool is_assigned(TransactionIndex payment, PeerId peer) const {
        const Wanted* wanted = wanted_.find(payment);
        return wanted != nullptr && wanted->assigned == peer;
    }

    /// Assigns the payment to the next peer that announced it, because this one will not send it.
    /// Returns that peer; or nothing if there is none, or the payment was not assigned to this
    /// peer.
    std::optional<PeerId> reassign(TransactionIndex payment, PeerId peer);

    /// Removes a peer that has disconnected from the lists of other announcers. Linear in the
    /// number of payments.
    void forget_peer(PeerId peer);

    using Announcers = boost::container::small_vector<PeerId, 4>;
    /// Removes a payment that has arrived or was refused. Returns all peers that announced it.
    Announcers forget(TransactionIndex payment);

    [[nodiscard]] std::size_t size() const { return wanted_.size(); }
    /// Marks all wanted payments as in use.
    void hold_facts(HeldFacts& held) const;
    [[nodiscard]] std::size_t memory_bytes() const;

private:
    struct Wanted {
        PeerId assigned;
        /// The peer that announced the payment next; the assigned one if there is none.
        PeerId next;

        [[nodiscard]] bool has_others() const { return next != assigned; }
    };

    void replace_next(TransactionIndex payment, Wanted& wanted);

    DenseMap<TransactionIndex, Wanted> wanted_;
    /// The third and later peers that announced a payment, in their order. Few payments have any.
    boost::unordered_flat_map<TransactionIndex, Announcers, IndexHasher> later_;
};

}  // namespace bezant
