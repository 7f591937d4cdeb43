// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <span>

#include "core/ledger/certificate.hpp"
#include "core/rules/signature_verifier.hpp"

namespace bezant {

/// A list of signers, from one handover to the next.
struct Epoch {
    EpochId id;
    Signers signers;
    Height first;  ///< of its blocks
};

/// Two certificates that cannot both be honest.
struct Equivocation {
    Certificate one;
    Certificate other;
};

/// Whether two decisions differ, although they are of one epoch and height.
[[nodiscard]] bool contradict(const Decision& one, const Decision& other);

/// The epochs of one chain. It knows nothing of consent: anybody can make a forced handover.
class Epochs {
public:
    explicit Epochs(const Parameters& parameters);

    /// Returns the epochs that these handovers make from genesis on, unless one is false. Those
    /// that this object has are not verified again.
    [[nodiscard]] std::optional<Epochs> replaced_by(std::span<const Certificate> handovers) const;

    [[nodiscard]] const std::vector<Certificate>& handovers() const { return handovers_; }
    [[nodiscard]] const Epoch& current() const { return epochs_.back(); }
    /// Returns the epoch that decides a height above 0.
    [[nodiscard]] const Epoch& at(Height height) const;
    [[nodiscard]] const Epoch* find(const EpochId& id) const;
    [[nodiscard]] const Epoch* named(std::string_view name) const;
    /// Whether a handover at or above this height is forced.
    [[nodiscard]] bool is_forced_from(Height height) const;
    /// Returns the last forced handover, or null.
    [[nodiscard]] const Certificate* last_forced() const;

    // These three take a certificate of any of the epochs, and refuse others.
    /// Whether it has enough votes, true or not.
    [[nodiscard]] bool has_quorum(const Certificate& certificate) const;
    /// Verifies its votes, however few.
    [[nodiscard]] bool has_valid_signatures(const Certificate& certificate,
                                            SignatureVerifier& verifier) const;
    [[nodiscard]] Signers voters_of(const Certificate& certificate) const;
    [[nodiscard]] bool certifies(const Certificate& certificate) const {
        DirectVerifier verifier;
        return has_quorum(certificate) && has_valid_signatures(certificate, verifier);
    }

    /// Whether the current epoch may make this decision.
    [[nodiscard]] bool may_decide(const Decision& decision) const;
    /// Begins the next epoch if the certificate, which must have been checked, is of a handover.
    void add(const Certificate& certificate);
    /// Drops the handovers above this height.
    void cut_at(Height height);

    [[nodiscard]] bool proves(const Equivocation& conflict) const;
    /// Returns the keys that have voted for both.
    [[nodiscard]] Signers culprits_of(const Equivocation& conflict) const;
    /// Whether the current list has more of them than it tolerates, and no forced handover has
    /// settled the matter.
    [[nodiscard]] bool is_stopped_by(const Equivocation& conflict) const;

private:
    [[nodiscard]] std::span<const PublicKey> list_for(const Decision& decision) const;

    std::vector<Epoch> epochs_;
    std::vector<Certificate> handovers_;  ///< each ends the epoch with its index
};

}  // namespace bezant
