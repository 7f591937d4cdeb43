// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/participant/signing/gossip/peer_views.hpp"
#include "core/participant/signing/machines/known_machines.hpp"
#include "core/participant/signing/voter.hpp"

namespace bezant {

/// Knows which machines are the club's: the nodes of the present signers, and those that a signer
/// has admitted. Any other peer is a stranger. A stranger may follow the chain, and what it brings
/// counts as far as signers have signed it.
class ClubMachines {
public:
    ClubMachines(const CertifiedChain& chain, const Voter& voter, const PeerViews& peers)
        : chain_(chain), voter_(voter), peers_(peers) {}

    void set_own(const OwnMachine& own) { own_ = own; }
    void load(KnownMachines stored) { known_ = std::move(stored); }
    /// Whether this report would replace the one that it has of a present signer.
    [[nodiscard]] bool is_news(const MachineReport& report) const;
    /// Takes the roster of a present signer's verified report, and keeps the report if it is news.
    void take(const MachineReport& report);
    /// Takes what the peers have said of themselves, which means more after a handover.
    void review();
    /// Carries out an order that `check_admit` allows.
    void admit(MachineId id, bool is_admitted);
    /// After an ordinary handover, a signer drops the admitted machines of those whom it has
    /// removed. She does not if she only reads her chain anew.
    void drop_removed(const Decision& handover);
    /// Returns whether something has changed that a start needs, since the last call.
    bool take_news() { return std::exchange(has_news_, false); }

    [[nodiscard]] Result<void> check_admit(MachineId id, bool is_admitted) const;

    /// Returns nothing if the driver cannot tell nodes apart, as in a simulation. The node then
    /// makes no reports, and watches no links.
    [[nodiscard]] const std::optional<OwnMachine>& own() const { return own_; }
    [[nodiscard]] const KnownMachines& known() const { return known_; }
    /// Returns the newest report of another key that signs or has signed, or null.
    [[nodiscard]] const MachineReport* report_of(const PublicKey& key) const;
    /// Returns the machine on which a signer's key has run last, as far as that is proved.
    [[nodiscard]] std::optional<MachineId> machine_of(const PublicKey& key) const;
    /// Returns the present signer whose machine this is.
    [[nodiscard]] std::optional<PublicKey> signer_at(MachineId id) const;
    /// Whether this is a machine of the club.
    [[nodiscard]] bool has(MachineId id) const {
        return known_.roster.admits(id) || signer_at(id).has_value();
    }

private:
    void note_hosts();

    const CertifiedChain& chain_;
    const Voter& voter_;
    const PeerViews& peers_;

    std::optional<OwnMachine> own_;
    KnownMachines known_;
    bool has_news_ = false;
};

}  // namespace bezant
