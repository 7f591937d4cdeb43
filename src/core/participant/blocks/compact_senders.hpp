// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/container/static_vector.hpp>
#include <optional>

#include "core/participant/event.hpp"
#include "core/participant/limits.hpp"
#include "core/participant/peers/peer.hpp"

namespace bezant {

class Turn;

/// The peers that are asked to send new blocks in compact form without a request: those that were
/// most recently the first to send us a block (BIP 152, "high-bandwidth mode").
class CompactSenders {
public:
    /// What to tell peers after one of them was the first to send a block.
    struct Change {
        bool is_new = false;           ///< this peer must be asked to send without a request
        std::optional<PeerId> former;  ///< this peer must be asked to stop
    };

    /// Records that this peer was the first to send a block. If there are too many, the one whose
    /// last success is the oldest is replaced. But an inbound peer never replaces the last outbound
    /// one: inbound connections cost an attacker little, and must not become our only source of
    /// blocks.
    Change record_first(PeerId peer, bool outbound);

    /// Removes a peer that has disconnected.
    void forget(PeerId peer);

    [[nodiscard]] bool contains(PeerId peer) const;

private:
    struct Sender {
        PeerId peer;
        bool outbound = false;
    };

    [[nodiscard]] std::size_t index_to_free(bool for_outbound) const;

    boost::container::static_vector<Sender, compact_senders_max> senders_;  ///< oldest first
};

/// Tells a peer after its hello that we read compact blocks, if we do.
void offer_compact_blocks(Turn& turn, Peer& peer);

/// Handles that this peer was the first to send us the new tip.
void prefer_sender(Turn& turn, Peer& peer);

}  // namespace bezant
