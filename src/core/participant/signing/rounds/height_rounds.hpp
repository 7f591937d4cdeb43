// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <bitset>

#include "core/chain/fact_index.hpp"
#include "core/participant/signing/rounds/vote_tally.hpp"

namespace bezant {

/// Some of the present signers, by their positions in the list.
using SignerSet = std::bitset<signers_max>;

/// A valid child of the tip that has no certificate yet. It is in the archive, but not in the
/// participant's chain.
struct ProposedBlock {
    BlockIndex block;
    Decision decision;
    Approvals approvals;  ///< complete, if the block is a handover
};

/// The rules by which signers choose the block of one height: two-phase HotStuff (Malkhi and Nayak,
/// "HotStuff-2", 2023), followed by the seal. docs/design/signed.md, "Rounds", explains them.
///
/// All state is votes and blocks; round and lock are derived from the votes. It signs, verifies,
/// sends and times nothing. `own` is the position of the node's key in the list. The Voter adds
/// each vote of that key, and stores `to_keep` before a prepare, commit or seal leaves the node.
class HeightRounds {
public:
    /// For each signer, the number of heights in a row that have ended without her vote.
    using Silence = std::array<std::uint8_t, signers_max>;

    /// `undecided` has the epoch and the height, and no block. Without `silence`, each signer
    /// counts as silent until she is heard.
    HeightRounds(Decision undecided, std::size_t signers, std::optional<Silence> silence);

    [[nodiscard]] const VoteTally& tally() const { return tally_; }
    /// Adds verified votes of this height, as VoteTally::add does.
    void add(const Ballot& news) { tally_.add(news); }
    /// Holds a block until the height ends, so that its votes count.
    void hold(ProposedBlock block);

    /// Returns the held block whose decision has this `vote_message`, or null.
    [[nodiscard]] const ProposedBlock* held(const Hash256& subject) const;
    [[nodiscard]] const std::map<Hash256, ProposedBlock>& blocks() const { return blocks_; }
    /// Returns any held block, or null.
    [[nodiscard]] const ProposedBlock* any_held() const;
    /// Whether it lacks a block that has a quorum, or that a proposer has proposed in her turn up
    /// to the next round. No other block is worth a check, so a dishonest signer causes few.
    [[nodiscard]] bool wants(const Hash256& subject, std::optional<std::size_t> own) const;

    /// Returns the highest round that a quorum has wished or voted in, or that `own` has prepared
    /// or committed in. It never decreases.
    [[nodiscard]] RoundNumber round(std::optional<std::size_t> own) const;
    [[nodiscard]] std::size_t proposer(RoundNumber round) const;
    /// Returns the highest quorum of a phase whose block is held, or null.
    [[nodiscard]] const Ballot* highest_quorum(VotePhase phase) const;
    /// Whether it holds a block with a commit quorum. Only seals matter from then on.
    [[nodiscard]] bool is_decided() const { return highest_quorum(VotePhase::commit) != nullptr; }
    /// Whether two blocks have seals or commit quorums, which only a faulty signer causes.
    [[nodiscard]] bool is_split() const;
    /// Whether it has any vote but heartbeats.
    [[nodiscard]] bool has_begun() const;
    /// Whether any signer has prepared, so that one may be locked.
    [[nodiscard]] bool may_have_lock() const;

    /// Returns the ballot, without votes, that the rules ask `own` to sign now. It is never her own
    /// proposal. The Voter may still refuse it. `has_work` says whether a payment, a change of
    /// signers or a held block waits. `gone` has the signers whose links to `own` have closed; she
    /// does not wait for the proposal of one of them in round 0.
    [[nodiscard]] std::optional<Ballot> due_vote(std::size_t own, bool has_work,
                                                 SignerSet gone) const;
    /// Whether `own` is the proposer of her round, and has not proposed in it.
    [[nodiscard]] bool is_turn_of(std::size_t own) const;
    /// Returns the ballot with which `own` asks to leave her round, unless she has signed it.
    [[nodiscard]] std::optional<Ballot> wish_to_leave(std::size_t own) const;
    /// Returns what `own` must remember over a crash: her last prepare, her lock with its prepare
    /// quorum, the commit quorum behind a seal, and the wishes that lead others to her round.
    [[nodiscard]] std::vector<Ballot> to_keep(std::size_t own) const;

    /// Returns for how many heights a signer has been silent; 0 if she has any vote at this one.
    [[nodiscard]] std::size_t silence_of(std::size_t signer) const;
    /// Whether the height before has ended without some signer's vote, as far as it knows.
    [[nodiscard]] bool was_missed() const { return silence_ != Silence{}; }
    /// Returns the silence with which the next height begins, after this certificate.
    [[nodiscard]] Silence silence_after(const Certificate& certificate) const;
    /// Whether the height waits for this signer: she has not sealed a decided block, or has neither
    /// voted in this round nor wished to leave it.
    [[nodiscard]] bool awaits(std::size_t signer, RoundNumber round) const;

private:
    [[nodiscard]] bool has_voted_in(RoundNumber round, std::size_t signer) const;
    [[nodiscard]] bool lock_allows(const Hash256& subject, std::size_t own) const;
    [[nodiscard]] std::optional<Ballot> due_prepare(RoundNumber round, std::size_t own) const;
    [[nodiscard]] std::optional<Ballot> wish_for(RoundNumber round, std::size_t own) const;

    Decision undecided_;
    std::size_t signers_;
    Silence silence_{};
    VoteTally tally_;
    std::map<Hash256, ProposedBlock> blocks_;  ///< by the `vote_message` of their decisions
};

}  // namespace bezant
