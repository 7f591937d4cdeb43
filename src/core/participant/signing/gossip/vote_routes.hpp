// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/participant/signing/gossip/peer_views.hpp"
#include "core/participant/signing/gossip/vote_relay.hpp"

namespace bezant {

/// The peers that get a node's votes while all is well: signers, and for each signer that is no
/// peer, the peer that is nearest to her. It rests on what peers claim, so VoteGossip leaves these
/// routes when a height is late.
struct VoteRoutes {
    /// `own` is the position of the node's key in the list.
    VoteRoutes(const PeerViews& peers, const Signers& signers,
               std::optional<std::size_t> own);

    /// Each of these peers, with the signers who send it their votes themselves.
    std::map<PeerId, SignerSet> recipients;
    bool reaches_all = true;  ///< each signer is at most three connections away
};

}  // namespace bezant
