// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/ledger/file_frame.hpp"
#include "core/participant/signing/rounds/ballot.hpp"

namespace bezant {

/// What a signer must remember so that it never seals twice for one height, and keeps its word in
/// the rounds of that height.
struct VoteRecord {
    static constexpr FileMagic magic{0x89, 'B', 'Z', 'V', '\r', '\n', 0x1a, '\n'};
    static constexpr std::uint32_t latest_version = 2;

    /// Why the record may lack votes.
    enum class Doubt : std::uint8_t { none, was_missing, unknown_vote };

    /// The last seal in an epoch.
    struct LastVote {
        Height height;
        Hash256 message;
        bool is_closed = false;  ///< the operator has accepted another epoch
    };
    /// The last height in an epoch at which the key has prepared, committed or sealed in rounds.
    struct LastRounds {
        Height height;
        std::vector<Ballot> ballots;  ///< HeightRounds::to_keep
    };

    PublicKey key;
    Doubt doubt = Doubt::none;
    std::map<EpochId, LastVote> votes{};
    /// The block that it has sealed last or, without votes, is locked on.
    std::optional<SignedBlock> proposal{};
    std::map<EpochId, LastRounds> rounds{};

    /// Whether the key may seal this decision, for the first time or again.
    [[nodiscard]] bool allows(const Decision& decision) const;
    /// Whether the key may wish, prepare and commit at the decision's epoch and height. It must
    /// know the ballots in `rounds` then.
    [[nodiscard]] bool allows_rounds(const Decision& decision) const;
    /// Whether the key has voted at a later height of the decision's epoch.
    [[nodiscard]] bool has_passed(const Decision& decision) const;
    /// Whether a seal of the key for this decision is no news.
    [[nodiscard]] bool covers(const Decision& decision) const;
    [[nodiscard]] bool is_closed(const EpochId& epoch) const;
    /// Notes a seal that it does not cover, or repeats the last one.
    void note(const Decision& decision);
    /// Stops the key, because it has signed something that the record lacked.
    void note_unknown_vote();

    /// A key that has never voted in rounds keeps the version that release 50e74a1 reads.
    [[nodiscard]] std::uint32_t version() const { return rounds.empty() ? 1 : 2; }
    void encode(Encoder& out) const;
    [[nodiscard]] static VoteRecord decode(Decoder& in, std::uint32_t version);
};

}  // namespace bezant
