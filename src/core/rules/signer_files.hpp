// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/ledger/file_frame.hpp"
#include "core/rules/epochs.hpp"

namespace bezant {

// What the members of a signed network keep and pass around, for `file_with` and `content_in`.

/// The approvals of an ordinary handover, as far as they are collected.
struct SignerChange {
    static constexpr FileMagic magic{0x89, 'B', 'Z', 'H', '\r', '\n', 0x1a, '\n'};

    EpochId epoch;
    Signers current;  ///< for people: a node takes the list of its own epoch
    Signers next;
    Approvals approvals{};

    void approve(const Signer& key);
    /// Returns the new keys without a true approval and, until they are a quorum, the current ones.
    [[nodiscard]] Signers awaited() const;

    void encode(Encoder& out) const;
    [[nodiscard]] static SignerChange decode(Decoder& in);
};

/// The handovers up to the epoch that a node's operator has accepted.
struct Consent {
    static constexpr FileMagic magic{0x89, 'B', 'Z', 'A', '\r', '\n', 0x1a, '\n'};

    std::vector<Certificate> handovers;

    void encode(Encoder& out) const;
    [[nodiscard]] static Consent decode(Decoder& in);
};

/// All that a stranger needs to see that keys have signed two blocks for one height.
struct ConflictProof {
    static constexpr FileMagic magic{0x89, 'B', 'Z', 'C', '\r', '\n', 0x1a, '\n'};

    Parameters parameters;
    std::vector<Certificate> handovers;  ///< all that its maker knew
    Equivocation conflict;

    /// Verifies all of it. Returns no key if it is false.
    [[nodiscard]] Signers culprits() const;

    void encode(Encoder& out) const;
    [[nodiscard]] static ConflictProof decode(Decoder& in);
};

/// Says who has signed twice, and at which height.
[[nodiscard]] std::string conflict_text(const Signers& culprits, const Equivocation& conflict);

}  // namespace bezant
