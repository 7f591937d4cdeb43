// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/ledger/file_frame.hpp"
#include "core/participant/signing/rounds/ballot.hpp"

namespace bezant {

/// Why a key signs nothing until its operator resumes it: its record may lack votes.
enum class Suspension : std::uint8_t { none, no_record, unknown_vote, restored };

/// A key's last seal in an epoch.
struct LastSeal {
    Height height;
    Hash256 message;
    bool is_closed = false;  ///< the operator has accepted another epoch
};

/// What a signer must remember so that it never seals twice for one height, and keeps its word in
/// the rounds of that height. In a participant, only the Voter has one.
struct VoteRecord {
    static constexpr FileMagic magic{0x89, 'B', 'Z', 'V', '\r', '\n', 0x1a, '\n'};
    static constexpr std::uint32_t latest_version = 2;

    /// The last height in an epoch at which the key has prepared, committed or sealed in rounds.
    struct LastRounds {
        Height height;
        std::vector<Ballot> ballots;  ///< HeightRounds::to_keep
    };

    PublicKey key;
    Suspension suspension = Suspension::none;
    std::map<EpochId, LastSeal> seals{};
    /// The block that it has sealed last or, without votes, is locked on.
    std::optional<SignedBlock> proposal{};
    std::map<EpochId, LastRounds> rounds{};

    /// Whether the key has sealed another decision of this epoch, at this height or above.
    [[nodiscard]] bool has_sealed_rival(const Decision& decision) const;
    /// Whether the key has voted at a later height of the decision's epoch.
    [[nodiscard]] bool has_passed(const Decision& decision) const;
    /// Whether a seal of the key for this decision is no news.
    [[nodiscard]] bool covers(const Decision& decision) const;
    [[nodiscard]] bool is_closed(const EpochId& epoch) const;
    /// Notes a seal that it does not cover, or repeats the last one.
    void note_seal(const Decision& decision);
    /// Suspends the key, because it has signed something that the record lacked.
    void note_unknown_vote();
    /// Suspends the key, because its files were restored or copied.
    void note_restore();

    [[nodiscard]] std::uint32_t version() const { return rounds.empty() ? 1 : 2; }
    void encode(Encoder& out) const;
    [[nodiscard]] static VoteRecord decode(Decoder& in, std::uint32_t version);
};

}  // namespace bezant
