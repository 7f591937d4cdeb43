// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/participant/signing/consensus.hpp"

namespace bezant {

/// Exchanges statuses with all peers, and serves and fetches certified blocks. Without rounds, the
/// proposal and its seals travel this way, too.
class BlockGossip {
public:
    BlockGossip(const ParticipantState& self, Agenda& agenda, CertifiedChain& chain,
                Consensus& consensus, PeerViews& peers)
        : self_(self), agenda_(agenda), chain_(chain), consensus_(consensus), peers_(peers) {}

    /// Sends a new peer the node's status.
    void greet(Turn& turn, const Peer& peer) const;
    /// Replaces what the peer has said of its chain, and learns from that.
    void take(Turn& turn, Peer& peer, const SigningStatus& status);
    /// Answers with certified blocks, and then a fixed proposer's open one, up to the size of a
    /// block.
    void take(Turn& turn, Peer& peer, const GetSignedBlocks& request);
    /// Takes the blocks that were asked for. A peer that has not helped goes to the end of the
    /// queue.
    void take(Turn& turn, Peer& peer, const SignedBlocks& answer);
    void on_timer(const Timer& timer);

    void begin_height();
    /// Learns again from the last status of each peer.
    void review(Turn& turn);
    /// Sends all peers the status, if it has changed. A certificate of the next block waits up to a
    /// second while a peer offers that block, so that a follower sends one status for each block.
    void send_status(Turn& turn);
    /// Asks one peer for the blocks above the tip. A new peer, and one whose answer has not helped,
    /// are at the end of the queue. One that does not answer is not asked again.
    void fetch(Turn& turn);

    /// Whether it waits for the answer of a peer.
    [[nodiscard]] bool is_fetching() const { return asked_.has_value(); }

private:
    [[nodiscard]] SigningStatus own_status(bool with_handovers) const;
    void learn_from_peer(Turn& turn, Peer& peer, bool with_handovers);
    [[nodiscard]] bool has_news(const PeerView& view) const;

    const ParticipantState& self_;
    Agenda& agenda_;
    CertifiedChain& chain_;
    Consensus& consensus_;
    PeerViews& peers_;

    std::optional<PeerId> asked_;  ///< no other peer is asked until its answer, or the alarm
    std::uint64_t last_place_ = 0;
    Alarm alarm_{TimerKind::fetch_signed};
};

}  // namespace bezant
