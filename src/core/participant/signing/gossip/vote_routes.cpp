// SPDX-License-Identifier: Apache-2.0
#include "core/participant/signing/gossip/vote_routes.hpp"

namespace bezant {

VoteRoutes::VoteRoutes(const PeerViews& peers, const Signers& signers,
                       std::optional<std::size_t> own) {
    struct Hop {
        std::uint8_t distance = UINT8_MAX;
        PeerId peer;
    };
    std::vector<Hop> nearest(signers.size());
    for (const auto& [id, view] : peers.all()) {
        SignerSet direct;
        bool takes_part = false;
        for (std::size_t i = 0; i < signers.size(); ++i) {
            const auto found = view.keys.distances.find(signers[i]);
            if (found == view.keys.distances.end()) continue;
            const std::uint8_t distance = found->second;
            direct[i] = distance <= 1;
            takes_part = takes_part || distance == 0;
            if (distance < nearest[i].distance && !view.is_quiet()) nearest[i] = {distance, id};
        }
        if (takes_part) recipients.emplace(id, direct);
    }
    // A follower gets all votes from this node, because its other peers may choose other routes.
    for (std::size_t i = 0; i < signers.size(); ++i) {
        if (i == own) continue;
        if (nearest[i].distance == UINT8_MAX)
            reaches_all = false;
        else
            recipients.try_emplace(nearest[i].peer);
    }
}

}  // namespace bezant
