// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/ledger/certificate.hpp"
#include "core/rules/signature_verifier.hpp"

namespace bezant {

/// What a signer says with a vote (docs/design/signed.md, "Rounds").
enum class VotePhase : std::uint8_t {
    wish,     ///< she is ready to enter the round; this binds her to nothing
    prepare,  ///< she accepts the round's proposal; the proposer's own prepare is the proposal
    commit,   ///< she has seen a prepare quorum in this round, and is locked on its block
    seal,     ///< she has seen a commit quorum; this is the vote that a certificate holds
};

/// Rounds count from 0 at each height. The limit is reached only with too many dishonest signers.
using RoundNumber = std::uint32_t;
inline constexpr RoundNumber round_max = 1'000'000;

/// Identifies what the votes of a ballot sign. Topics sort by phase, and then by round.
struct BallotTopic {
    VotePhase phase{};
    RoundNumber round = 0;
    Hash256 subject;  ///< the `vote_message` of the decision

    /// Returns the hash that each vote signs. That of a seal is the subject itself.
    [[nodiscard]] Hash256 message() const;
    /// Whether it is the wish for round 0, with which a signer only shows that she runs.
    [[nodiscard]] bool is_heartbeat() const { return phase == VotePhase::wish && round == 0; }

    friend auto operator<=>(const BallotTopic&, const BallotTopic&) = default;
};

/// Votes of one phase and round for one decision. A wish names epoch and height, but no block. A
/// seal has round 0. The decision is never a forced handover.
struct Ballot {
    VotePhase phase{};
    RoundNumber round = 0;
    Decision decision;
    std::map<std::size_t, Signature> votes{};  ///< by the signer's position in the epoch's list

    [[nodiscard]] BallotTopic topic() const { return {phase, round, vote_message(decision)}; }

    friend bool operator==(const Ballot&, const Ballot&) = default;
};

/// A message or a record has at most so many ballots.
inline constexpr std::size_t ballots_max = 128;

/// Whether each vote is the signature of the key at its position.
[[nodiscard]] bool has_valid_signatures(const Ballot& ballot, const Signers& signers,
                                        SignatureVerifier& verifier);

void encode(Encoder& out, const Ballot& ballot);
/// Reads a list of ballots that have the form described above, and at least one vote each.
[[nodiscard]] std::vector<Ballot> decode_ballots(Decoder& in);

}  // namespace bezant
