// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/participant/signing/certified_chain.hpp"
#include "core/participant/signing/rounds/height_rounds.hpp"
#include "core/participant/signing/vote_record.hpp"

namespace bezant {

/// Why a Voter does not sign.
enum class VoteRefusal : std::uint8_t {
    not_a_signer,     ///< the node has no vote record, or its key is not in the list
    starting,         ///< peers still have time to show later blocks
    not_following,    ///< the chain is halted, or on its way to another epoch
    behind,           ///< a certificate above the tip is known
    suspended,        ///< the record may lack votes
    epoch_closed,     ///< the operator has accepted another epoch
    height_passed,    ///< the key has voted at a later height
    other_height,     ///< the decision is not for the block after the tip
    parent_unstored,  ///< the tip has moved in this event, so the store lacks the parent
    sealed_rival,     ///< the key has sealed another block at this height
    round_passed,     ///< the key has made this vote, or a later one, at this height
    locked,           ///< the block has had no prepare quorum since the key's last commit
    no_quorum,        ///< a commit needs a prepare quorum, and a seal a commit quorum
    not_forced,       ///< an ordinary decision was offered as a forced handover
};

/// How far the wait after a start has come (recovery/recovery_start.cpp).
enum class StartWait : std::uint8_t { awaits_peer, listens, over };

/// The only owner of a signer's vote record, and the only code that signs votes with its key
/// (tools/check_layers.py enforces both). CometBFT's `signVote` and Diem's `SafetyRules` are the
/// models: one call checks, signs and stores, or refuses with a reason and changes nothing.
///
/// It checks each vote against the record, whatever the caller has checked. So no fault elsewhere
/// makes the key seal two blocks for one epoch and height, vote twice in a round, or break its
/// lock. The record is on the disk before any later effect of the event, and so before a message
/// can show the vote. Only a wish is not stored, because it binds the key to nothing.
class Voter {
public:
    using Verdict = Result<void, VoteRefusal>;

    /// All three must outlive it. It signs nothing before `load`.
    Voter(const Signer& key, const Archive& archive, const CertifiedChain& chain)
        : key_(key), archive_(archive), chain_(chain) {}

    /// Takes the stored record. Bytes that are no record of this key have no effect.
    void load(Turn& turn, ByteView file);

    /// Says whether the key may vote at the next height at all.
    [[nodiscard]] Verdict check_active() const;
    /// Whether the key may vote, or will once the node has fetched the blocks that it knows of.
    [[nodiscard]] bool is_ready() const;
    /// Says whether the record allows a seal of this decision, for the first time or again.
    [[nodiscard]] Verdict check_seal(const Decision& decision) const;
    /// Says whether the record and the quorums of this height allow a vote in rounds.
    [[nodiscard]] Verdict check_vote(const Ballot& ballot, const VoteTally& tally) const;

    /// Signs a ballot, adds the vote to the rounds, and stores what the key must remember of them.
    /// The rounds must hold the ballot's block. With a commit or a seal, the record also gets that
    /// block, so that it survives the crash of all nodes.
    Verdict vote(Turn& turn, HeightRounds& rounds, Ballot ballot);
    /// In an epoch without rounds, adds the key's seal to the votes for a valid block, and stores
    /// them with the block.
    Verdict seal(Turn& turn, BlockIndex block, Certificate& votes, const Approvals& approvals);
    /// Signs a handover that the operator forces to a list which begins with this key. No record
    /// forbids that, because it counts only for those who accept it. It ends suspension and wait,
    /// since the key has signed nothing in the new epoch. The caller stores the block, and then
    /// calls `enter_epoch`.
    Verdict force(Certificate& handover);
    /// Adds the key's approval to a change whose present or next list has the key.
    Verdict approve(SignerChange& change) const;

    /// Adds the votes that the record has kept of the next height. It may be repeated.
    void restore(HeightRounds& rounds) const;
    /// Guards against double signing. If the verified seals have one of this key that the record
    /// lacks, the key is from a backup or runs twice. The record then gets that seal, and the key
    /// is suspended until its operator resumes it.
    void note_seals(Turn& turn, const Certificate& verified);
    /// Does the same after the rounds have got a prepare or commit of this key from a peer.
    void note_unknown_vote(Turn& turn, const HeightRounds& rounds);
    /// Suspends the key, because another run of it has signed something other than a vote.
    void note_other_run(Turn& turn);
    /// Closes all epochs but the last of these, which the operator has accepted.
    void enter_epoch(Turn& turn, const Epochs& accepted);
    /// The operator chooses the present epoch, and ends a suspension. It closes the `declined`
    /// epochs and those that the key has withdrawn from, so that they hold up no later start.
    void resume(Turn& turn, const std::set<EpochId>& declined);
    void set_wait(StartWait stage) { wait_ = stage; }

    /// Returns nothing if the node does not sign.
    [[nodiscard]] std::optional<PublicKey> key() const;
    /// Returns the key's place in the present list, if it is there.
    [[nodiscard]] std::optional<std::size_t> position() const;
    /// Whether the key is the whole list, so that no other node can have a later block.
    [[nodiscard]] bool signs_alone() const { return position() && chain_.signers().size() == 1; }
    [[nodiscard]] StartWait wait() const { return wait_; }
    [[nodiscard]] Suspension suspension() const;
    [[nodiscard]] bool is_suspended() const { return suspension() != Suspension::none; }
    /// Returns the block that the key has sealed last or, without votes, is locked on; or null.
    [[nodiscard]] const SignedBlock* last_block() const;
    /// Returns the key's last seal in an epoch, if it has sealed there, accepted it or closed it.
    [[nodiscard]] std::optional<LastSeal> last_seal(const EpochId& epoch) const;
    /// Whether the key has neither voted, nor accepted or closed an epoch.
    [[nodiscard]] bool is_unused() const;
    /// Whether a seal of the key for this decision is no news.
    [[nodiscard]] bool covers(const Decision& decision) const;
    /// Whether the key has voted at a later height of the decision's epoch.
    [[nodiscard]] bool has_passed(const Decision& decision) const;
    /// Whether the key has left the present epoch by a consent, or the one from which ordinary
    /// handovers have led here.
    [[nodiscard]] bool has_closed_epoch() const;
    /// Returns the key's last seals in the epochs that the chain does not have.
    [[nodiscard]] std::map<EpochId, LastSeal> seals_elsewhere() const;

private:
    [[nodiscard]] Verdict check_decision(const Decision& decision) const;
    [[nodiscard]] std::span<const Ballot> kept_ballots() const;
    [[nodiscard]] std::optional<RoundNumber> last_round(VotePhase phase) const;
    void store_rounds(Turn& turn, const HeightRounds& rounds);
    void store(Turn& turn) const;

    const Signer& key_;
    const Archive& archive_;
    const CertifiedChain& chain_;
    std::optional<VoteRecord> record_;
    StartWait wait_ = StartWait::over;
};

}  // namespace bezant
