// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/participant/signing/machines/member_servers.hpp"
#include "core/participant/signing/recovery/disputes.hpp"

namespace bezant {

/// Watches the peers, makes the node's own MachineReport whenever that changes, and passes on the
/// reports of signers. It does nothing until `begin`.
class ReportGossip {
public:
    ReportGossip(ParticipantState& self, Agenda& agenda, const CertifiedChain& chain,
                 const Voter& voter, PeerViews& peers, const ClubParts& club,
                 const MemberServers& servers);

    /// Takes what the driver says of this machine, for the first time or again.
    void begin(Turn& turn, const OwnMachine& own);
    /// Notes that the driver has met two running nodes with this id, of which one may be this node.
    /// Only the club's machines and the own one count.
    void note_copy(MachineId id);
    /// Notes that a peer has sent any message.
    void note_message(PeerId peer);
    /// Takes a peer's own report, or a signer's. A false signature disconnects the peer.
    void take(Turn& turn, Peer& peer, const MachineReport& report);
    /// Returns whether a `watch_interval` has passed.
    bool on_timer(Turn& turn, const Timer& timer);
    /// Whether the key has begun or ceased to sign since the last report.
    [[nodiscard]] bool is_outdated() const {
        return machines_.own() && own_.is_signing != voter_.is_ready();
    }
    /// Sends each peer the reports that it lacks: a new peer at once, and the others at most every
    /// 100 ms, so that one signer cannot make a node flood them.
    void tell(Turn& turn);

    /// Returns whether this node's own keys have proved since the last call that a twin runs: the
    /// signer's key has named this run in a report, or the machine's key has answered a handshake.
    /// Nobody else can make either, and neither is older than this run.
    bool take_proof_of_twin() { return std::exchange(has_new_proof_, false); }
    /// The operator says that the twin is gone. This begins a new run, so that nothing which the
    /// twin has signed until now is a proof again.
    void forget_twin();

    /// Returns the machines whose keys it has lately seen run twice.
    [[nodiscard]] std::vector<MachineId> copies() const;

private:
    void take_own(const MachineReport& report);
    void note_twin(MachineId id, int watches);
    void report_copy(MachineId id, int watches);
    void watch(Turn& turn);
    void renew_report(Time now);
    void tell(Turn& turn, const Peer& peer, PeerView& view) const;

    ParticipantState& self_;
    Agenda& agenda_;
    const CertifiedChain& chain_;
    const Voter& voter_;
    PeerViews& peers_;
    ClubMachines& machines_;
    const ClubLinks& links_;
    const Disputes& disputes_;
    const MemberServers& servers_;

    std::uint64_t run_ = 0;
    bool has_had_twin_ = false;  ///< in this run
    bool has_new_proof_ = false;
    MachineReport own_;                   ///< the last one; its number is 0 before the first
    std::optional<MachineReport> rival_;  ///< of another run of this key, and still to be outbid
    bool has_outbid_ = false;             ///< since the last watch
    std::map<MachineId, int> copies_;     ///< each with the watches for which it is still reported
    Alarm watch_alarm_{TimerKind::watch_peers};
    Alarm spacing_alarm_{TimerKind::tell_reports};
};

}  // namespace bezant
