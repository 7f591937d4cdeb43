// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/participant/signing/agenda.hpp"
#include "core/participant/signing/alarm.hpp"
#include "core/participant/signing/gossip/peer_views.hpp"
#include "core/participant/signing/voter.hpp"

namespace bezant {

/// Learns and tells which keys run nearby, and where wallets are served. Nothing proves that a key
/// runs, so that decides only advice, the route of votes, and whether a change is proposed.
class Presence {
public:
    Presence(const ParticipantState& self, Agenda& agenda, const CertifiedChain& chain,
             const Voter& voter, PeerViews& peers)
        : self_(self), agenda_(agenda), chain_(chain), voter_(voter), peers_(peers) {}

    /// Sends a new peer all that the others have been told.
    void greet(Turn& turn, const Peer& peer) const;
    void take(Turn& turn, Peer& peer, const RunningKeys& keys);
    void take(Turn& turn, Peer& peer, const WalletServers& told);
    void on_timer(const Timer& timer) { (void)alarm_.rings(timer); }
    /// Signs the node's own notice, with at least this number, and above its last one. An empty URL
    /// says that it serves no wallets.
    void serve_at(std::uint64_t number, std::string url);
    /// Tells the peers what has changed. The limit on distances lets a key vanish that nodes would
    /// otherwise keep telling each other.
    void tell(Turn& turn);

    /// Returns its own key and all that peers have told who still answer, however many and however
    /// far. The nearest report says whether a key is stopped.
    [[nodiscard]] RunningKeys running_keys() const;
    /// Returns those of the keys that are not known to run.
    [[nodiscard]] Signers absent_of(const Signers& keys) const;
    /// Returns the verified notices of all known servers of wallets, this node's too: first those
    /// of the present signers in the order of the list, then this node's and those of its peers,
    /// oldest connection first. Anybody can be a peer. No key occurs twice, and only a signer's URL
    /// may be empty.
    [[nodiscard]] std::vector<ServerNotice> servers() const;

private:
    void note_server(const ServerNotice& notice);
    void tell_servers(Turn& turn);

    const ParticipantState& self_;
    Agenda& agenda_;
    const CertifiedChain& chain_;
    const Voter& voter_;
    PeerViews& peers_;

    RunningKeys told_keys_;
    std::optional<ServerNotice> own_server_;
    std::map<PublicKey, ServerNotice> servers_of_signers_;  ///< also when they are off
    WalletServers told_servers_;
    bool has_outbid_ = false;  ///< a notice of an earlier run with a higher number
    Alarm alarm_{TimerKind::tell_keys};
};

}  // namespace bezant
