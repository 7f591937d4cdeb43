// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/participant/signing/rounds/ballot.hpp"

namespace bezant {

/// The verified votes of one height. It keeps each signer's highest vote in each phase, and every
/// quorum. So a dishonest signer cannot make it grow: a quorum needs honest votes.
class VoteTally {
public:
    explicit VoteTally(std::size_t signers) : signers_(signers) {}

    /// Returns the ballot with only those votes that are worth verifying and adding. A vote counts
    /// if it is above its signer's highest one in that phase, or is part of a quorum. A vote of the
    /// signer `own` counts in her highest round, too, because it shows a second copy of her key.
    [[nodiscard]] Ballot news_in(Ballot ballot, std::optional<std::size_t> own) const;
    /// Adds votes that `news_in` has returned or that the own key has just signed, and drops those
    /// that they supersede. Pointers to ballots may become invalid.
    void add(const Ballot& news);

    [[nodiscard]] const std::map<BallotTopic, Ballot>& ballots() const { return ballots_; }
    [[nodiscard]] const Ballot* find(const BallotTopic& topic) const;
    /// Whether a ballot has the votes of a quorum. Wishes never count as one: see `wished_by`.
    [[nodiscard]] bool is_quorum(const Ballot& ballot) const;
    /// Whether the topic's phase and subject have a quorum in its round, or in a later one.
    [[nodiscard]] bool has_quorum_since(const BallotTopic& first) const;
    /// Returns the ballot with the signer's highest vote in a phase, or null.
    [[nodiscard]] const Ballot* highest(VotePhase phase, std::size_t signer) const;
    /// Returns the highest round that at least so many signers, from 1 to all, have wished or
    /// passed.
    [[nodiscard]] RoundNumber wished_by(std::size_t count) const;
    /// Whether the signer has a vote in this phase or a later one.
    [[nodiscard]] bool has_vote_from(VotePhase first, std::size_t signer) const;

private:
    std::size_t signers_;
    std::map<BallotTopic, Ballot> ballots_;
};

}  // namespace bezant
