// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/participant/signing/certified_chain.hpp"
#include "core/participant/signing/signing_messages.hpp"

namespace bezant {

/// At each *watch*, a node asks each peer for its clock. The answer also shows that the peer still
/// runs.
inline constexpr Duration watch_interval = seconds(3);

/// What a peer of a signed network has said, and what the parts of a SignedChain note about it.
struct PeerView {
    static constexpr int watches_until_quiet = 3;

    MachineId id = 0;
    std::optional<Host> host;
    SigningStatus status;                  ///< always with its handovers
    std::vector<EpochId> epochs;           ///< that these begin
    std::optional<BlockName> asked_after;  ///< of the request that has no answer yet
    /// Those epochs once they were verified, which is dear and seldom needed; ours if they are
    /// false.
    mutable std::optional<Epochs> checked_epochs;
    RunningKeys keys;
    WalletServers servers;                ///< verified
    std::uint64_t changes_told = 0;       ///< the last stamp of PendingChanges that it was sent
    std::size_t repeats = 0;              ///< its messages of votes without news, at this height
    std::uint64_t place = 0;              ///< in the queue of those to ask
    std::optional<MachineReport> report;  ///< its own, verified
    /// The numbers of the reports that it has; nothing until it is told any for its epoch.
    std::optional<std::map<PublicKey, std::uint64_t>> reports_known;
    int silent_watches = 0;       ///< since its last message
    bool is_exhausted = false;    ///< to ask it again is useless until it or we have news
    bool has_caused_cut = false;  ///< on the way to the accepted epoch

    /// Whether it has stopped answering, so that its links and running keys no longer count.
    [[nodiscard]] bool is_quiet() const { return silent_watches >= watches_until_quiet; }
    [[nodiscard]] Height claimed_height() const {
        return status.tip ? status.tip->decision.block.height : Height{0};
    }
};

/// The views of the peers that have sent their status.
class PeerViews {
public:
    PeerViews(const ParticipantState& self, const CertifiedChain& chain)
        : self_(self), chain_(chain) {}

    [[nodiscard]] std::map<PeerId, PeerView>& all() { return views_; }
    [[nodiscard]] const std::map<PeerId, PeerView>& all() const { return views_; }
    /// Returns the view of a peer that has sent its first status. Otherwise disconnects the peer,
    /// and returns null.
    [[nodiscard]] PeerView* of_sender(Turn& turn, Peer& peer);
    /// Returns whether a peer was gone. Afterwards each view is of a connected peer.
    bool forget_gone();

    /// Whether the operator has named this peer.
    [[nodiscard]] bool is_named(PeerId peer) const;
    /// Whether a connected peer has sent its status.
    [[nodiscard]] bool has_heard_any() const { return !views_.empty(); }
    /// Returns the greatest height that a peer claims.
    [[nodiscard]] Height greatest_height() const;
    /// Returns the index of the peer's first forced handover that was not accepted here.
    [[nodiscard]] std::optional<std::size_t> first_unaccepted(const PeerView& view) const;
    /// Returns the id of the last epoch that the peer claims.
    [[nodiscard]] EpochId epoch_of(const PeerView& view) const;
    [[nodiscard]] bool has_present_epoch(const PeerView& view) const {
        return epoch_of(view) == chain_.epochs().current().id;
    }
    /// Whether any peer has this epoch.
    [[nodiscard]] bool follow(const EpochId& epoch) const;
    /// Returns the checked epochs up to the one with this name, if the chain or a peer has them.
    [[nodiscard]] std::optional<Epochs> epochs_up_to(std::string_view name) const;
    /// Whether a peer has reached, by ordinary handovers alone, a list that the conflict does not
    /// stop.
    [[nodiscard]] bool have_settled(const Equivocation& conflict) const;

private:
    const ParticipantState& self_;
    const CertifiedChain& chain_;
    std::map<PeerId, PeerView> views_;
};

}  // namespace bezant
