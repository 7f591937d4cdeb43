// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/participant/signing/consensus.hpp"
#include "core/participant/signing/gossip/peer_views.hpp"
#include "core/participant/signing/gossip/vote_relay.hpp"

namespace bezant {

/// The peers that get a node's votes while all is well: signers, and for each signer that is no
/// peer, the peer that is nearest to her. It rests on what peers claim, so VoteGossip leaves these
/// routes when a height is late.
struct VoteRoutes {
    /// `own` is the position of the node's key in the list.
    VoteRoutes(const PeerViews& peers, const Signers& signers, std::optional<std::size_t> own);

    /// Each of these peers, with the signers who send it their votes themselves.
    std::map<PeerId, SignerSet> recipients;
    bool reaches_all = true;  ///< each signer is at most three connections away
};

/// Carries the votes and proposed blocks of rounds. While all is well, votes take the VoteRoutes,
/// and followers learn only of the certificate. Otherwise all peers get them.
///
/// A signer sends her vote to each such peer once. Other nodes pass it on at once only to peers
/// that do not get it from her, and to the others if the height lasts. Only peers with the same tip
/// get votes, so none is lost for coming too early.
class VoteGossip {
public:
    VoteGossip(const ParticipantState& self, Agenda& agenda, const CertifiedChain& chain,
               const Voter& voter, Consensus& consensus, PeerViews& peers);

    void take(Turn& turn, Peer& peer, const RoundVotes& message);
    /// Sends a held block, once. A request that comes after the height has ended gets no answer;
    /// the peer then fetches the certified block.
    void take(Turn& turn, Peer& peer, const GetProposedBlock& request);
    void on_timer(const Timer& timer);

    void begin_height();
    /// Must be called when the peers, their running keys, the signers or the own key have changed.
    void forget_routes() { routes_.reset(); }
    /// Sends each peer the votes that are due, and asks for the blocks that votes have named.
    void relay(Turn& turn);

private:
    void charge_repeat(Turn& turn, Peer& peer, PeerView& view) const;
    [[nodiscard]] bool is_amiss(const HeightRounds& rounds, const VoteRoutes& routes) const;
    void relay_to(Turn& turn, const Peer& peer, SignerSet direct);
    void send_votes(Turn& turn, const Peer& peer, std::vector<Ballot> ballots);
    void fetch_proposed(Turn& turn, const Hash256& subject);

    const ParticipantState& self_;
    Agenda& agenda_;
    const CertifiedChain& chain_;
    const Voter& voter_;
    Consensus& consensus_;
    PeerViews& peers_;

    std::map<PeerId, VoteRelay> relays_;  ///< of this height
    std::optional<VoteRoutes> routes_;
    std::size_t flushes_ = 0;             ///< at this height
    std::size_t distrusted_heights_ = 0;  ///< in which the routes are not used, this one too
    Alarm flush_alarm_{TimerKind::flush_votes};
};

}  // namespace bezant
