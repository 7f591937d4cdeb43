// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/ledger/file_frame.hpp"
#include "core/rules/epochs.hpp"

namespace bezant {

// What the members of a signed network keep and pass around, for `file_with` and `content_in`.

/// The approvals of an ordinary handover, as far as they are collected.
struct SignerChange {
    static constexpr FileMagic magic{0x89, 'B', 'Z', 'H', '\r', '\n', 0x1a, '\n'};

    static constexpr std::uint32_t latest_version = 2;

    EpochId epoch;
    Signers current;  ///< for people: a node takes the list of its own epoch
    Signers next;
    Approvals approvals{};
    bool has_rounds = false;  ///< whether the next signers take turns; the approvals sign that, too

    /// Returns a new change. Several signers take turns. A lone one is the fixed proposer.
    [[nodiscard]] static SignerChange to(Signers next, const EpochId& epoch, Signers current);

    void approve(const Signer& key);
    /// Verifies the approvals, and removes the false ones. Returns their number.
    std::size_t drop_invalid_approvals();
    /// Whether a quorum of the current keys has approvals here. It verifies nothing.
    [[nodiscard]] bool has_quorum() const;
    /// Returns the new keys without an approval and, until they are a quorum, the current ones. It
    /// verifies nothing.
    [[nodiscard]] Signers lacking() const;
    /// Returns the same, but counts only true approvals.
    [[nodiscard]] Signers awaited() const;

    [[nodiscard]] std::uint32_t version() const { return has_rounds ? 2 : 1; }
    void encode(Encoder& out) const;
    [[nodiscard]] static SignerChange decode(Decoder& in, std::uint32_t version);

    friend bool operator==(const SignerChange&, const SignerChange&) = default;
};

/// Writes a change as a part of a message or of another file.
void encode(Encoder& out, const SignerChange& change);
[[nodiscard]] SignerChange decode_signer_change(Decoder& in);

/// The handovers up to the epoch that a node's operator has accepted.
struct Consent {
    static constexpr FileMagic magic{0x89, 'B', 'Z', 'A', '\r', '\n', 0x1a, '\n'};

    static constexpr std::uint32_t latest_version = 2;

    std::vector<Certificate> handovers;
    std::optional<EpochId> withdrawn{};  ///< a later forced epoch, which the node is to leave

    [[nodiscard]] std::uint32_t version() const { return withdrawn ? 2 : 1; }
    void encode(Encoder& out) const;
    [[nodiscard]] static Consent decode(Decoder& in, std::uint32_t version);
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
