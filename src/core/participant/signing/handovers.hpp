// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/participant/signing/gossip/presence.hpp"
#include "core/participant/signing/pending_changes.hpp"

namespace bezant {

/// The last handovers of a chain are reserved for forced ones, so that a club can still replace a
/// lost quorum.
inline constexpr std::size_t handovers_reserved = 20;

/// Collects the approvals of ordinary handovers, passes them on, and says which change a signer
/// proposes.
class Handovers {
public:
    /// `reachable` returns the present signers who could sign now.
    Handovers(const CertifiedChain& chain, const Voter& voter, PeerViews& peers,
              const Presence& presence, std::function<Signers()> reachable)
        : chain_(chain),
          voter_(voter),
          peers_(peers),
          presence_(presence),
          reachable_(std::move(reachable)) {}

    void take(Turn& turn, Peer& peer, const SignerChange& change);
    /// Takes the operator's change, if it has the approvals that it needs.
    void submit(SignerChange change);
    /// Lets the key approve a list that `check_approve` allows. Returns the change with only that
    /// approval, which the caller stores, so that it survives while all nodes are off.
    [[nodiscard]] SignerChange approve(const Signers& signers);
    /// Drops the changes of another epoch, and takes the key's stored approvals for this one.
    void restore(std::span<const SignerChange> approved);
    /// Lets a new key agree to a list that a quorum has approved, which only proves that it is
    /// held. Then tells each peer of this epoch the changes that have news for it.
    void advance(Turn& turn);

    [[nodiscard]] const PendingChanges& pending() const { return changes_; }
    /// Returns the newest change that has all approvals and would not stop the club, or null.
    [[nodiscard]] const SignerChange* ready_change() const;
    /// Whether a proposed block is no handover, or has all approvals for its list and its way to
    /// choose blocks. A certified block needs none, because honest signers have checked them.
    [[nodiscard]] bool is_approved(const SignedBlock& proposed) const;

    /// Says why the operator must not submit this change. It also refuses what `check_safe` does.
    [[nodiscard]] Result<void> check_change(const SignerChange& change) const;
    /// Says why the key must not approve this list.
    [[nodiscard]] Result<void> check_approve(const Signers& signers) const;
    /// Refuses a change that the protocol allows, but that would stop the club: one whose signers
    /// do not run, or that takes a reserved place. No honest signer makes a block of it.
    [[nodiscard]] Result<void> check_safe(const SignerChange& change) const;

private:
    [[nodiscard]] Signers absent_of(const Signers& keys) const;
    [[nodiscard]] bool keeps_rounds(const SignerChange& change) const;
    [[nodiscard]] Result<void> check_approvals(const SignerChange& change) const;

    const CertifiedChain& chain_;
    const Voter& voter_;
    PeerViews& peers_;
    const Presence& presence_;
    std::function<Signers()> reachable_;
    PendingChanges changes_;
};

}  // namespace bezant
