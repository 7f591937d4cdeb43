// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/ledger/certificate.hpp"
#include "core/ledger/file_frame.hpp"

namespace bezant {

/// What a signer must remember so that it never votes twice for one height.
struct VoteRecord {
    static constexpr FileMagic magic{0x89, 'B', 'Z', 'V', '\r', '\n', 0x1a, '\n'};

    /// Why the record may lack votes.
    enum class Doubt : std::uint8_t { none, was_missing, unknown_vote };

    struct LastVote {
        Height height;
        Hash256 message;
        bool is_closed = false;  ///< the operator has accepted another epoch
    };

    PublicKey key;
    Doubt doubt = Doubt::none;
    std::map<EpochId, LastVote> votes{};
    std::optional<SignedBlock> proposal{};  ///< for which it voted last

    /// Whether the key may vote for this decision, for the first time or again.
    [[nodiscard]] bool allows(const Decision& decision) const;
    /// Whether a vote of the key for this decision is no news.
    [[nodiscard]] bool covers(const Decision& decision) const;
    /// Notes a vote that it does not cover, or repeats the last one.
    void note(const Decision& decision);

    void encode(Encoder& out) const;
    [[nodiscard]] static VoteRecord decode(Decoder& in);
};

}  // namespace bezant
