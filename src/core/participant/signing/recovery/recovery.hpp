// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/participant/signing/consensus.hpp"
#include "core/participant/signing/recovery/disputes.hpp"
#include "core/participant/signing/signer_notes.hpp"

namespace bezant {

/// After a start, a key signs nothing for so long, counted from the peer that it awaits. Every
/// running node that dials this one has then connected and shown its blocks.
inline constexpr Duration listening_time = seconds(3);

/// Brings a node back after a start or an accident: the wait before its key signs, the blocks in
/// the key's files, and the operator's `force`, `accept`, `return` and `resume`. It owns the notes,
/// and changes the vote record only by asking the Voter.
class Recovery {
public:
    Recovery(ParticipantState& self, CertifiedChain& chain, Voter& voter, Consensus& consensus,
             PeerViews& peers, const Presence& presence, const ClubParts& club);

    // The wait after a start, and the notes (recovery_start.cpp).

    /// Makes the key wait for such a peer.
    void await(AwaitedPeer peer);
    /// Notes that the node keeps a second copy of its blocks, and how far that is read.
    void await_copy(CopyWait wait) { copy_wait_ = wait; }
    [[nodiscard]] CopyWait copy_wait() const { return copy_wait_; }
    /// Whether this node signs alone, and no admitted machine answers that has its blocks, but for
    /// those of the last two watches. Only the driver knows whether a folder has a second copy.
    [[nodiscard]] bool has_only_copy() const;
    /// Notes that a `watch_interval` has passed. It resumes a restored key that lacks no block, and
    /// has seen a running quorum of other signers at two watches in a row. Each quorum has one of
    /// them, so they know all that is final. Nobody knows that for a lone signer: an admitted
    /// machine or a stick may be as old as the backup.
    void watch(Turn& turn);
    /// Handles the timer `listen`.
    void end_listening();
    /// Begins to listen once the awaited peer is there.
    void advance_start(Turn& turn);
    /// Stores what is new about the club's machines, and which of them the next start awaits.
    void remember_machines(Turn& turn);
    /// Returns the club's machines of which a lone signer awaits one after a start.
    [[nodiscard]] std::vector<MachineId> awaited_machines() const;
    /// Always `over` for a node whose key is not in the list.
    [[nodiscard]] StartWait start() const;
    /// Whether a peer's forced handover holds up the start until the operator decides.
    [[nodiscard]] bool awaits_operator() const;
    void load_notes(SignerNotes stored);
    void note_approval(Turn& turn, const SignerChange& change);
    [[nodiscard]] std::span<const SignerChange> approvals() const { return notes_.changes; }

    // The key's blocks, and the operator's orders (recovery.cpp).

    /// Takes a block of the record or the notes that follows the tip.
    void take_own_blocks(Turn& turn);
    /// Takes a block of the second copy if it is certified, valid, and follows the tip. Anybody may
    /// have written there, so a forced handover needs consent, unless this key has made it after
    /// its record was backed up.
    void take_copied(Turn& turn, const SignedBlock& block);
    /// Turns to the epoch that the operator has accepted, closes the others in the record, and
    /// undoes the blocks that are known not to lead there. The stored consent is the point of no
    /// return: what is written before it has no effect, and each start gives it again, and does the
    /// rest. That includes leaving an epoch which the consent has withdrawn, and taking back the
    /// final blocks that its acceptance had undone.
    void accept(Turn& turn, const Consent& consent);
    /// Suspends the key if a consent has a handover that it has forced, and that its files lack.
    /// They are then older than that handover, and the key may have signed blocks after it.
    void check_own_handovers(Turn& turn, const Consent& consent);
    /// Makes a forced handover on the last final block that the node holds, and accepts it. Several
    /// signers take turns. `check_force` must allow it.
    void force(Turn& turn, const Signers& signers);
    /// Returns the consent that withdraws the last accepted forced handover, if there is one. It
    /// keeps the earlier forced handovers.
    [[nodiscard]] std::optional<Consent> withdrawal() const;
    /// Whether the key has yet to take up the signers to whom its node has returned.
    [[nodiscard]] bool is_returning() const;
    /// Whether the key is suspended, or was when it forced a handover.
    [[nodiscard]] bool is_record_in_doubt() const {
        return voter_.is_suspended() || notes_.is_record_in_doubt;
    }
    /// Resumes a key that is returning, once it has waited as after a start, and `check_resume`
    /// allows it. Only the operator resumes one whose record is in doubt. Returns whether it has
    /// resumed.
    bool end_return(Turn& turn);
    /// The operator chooses the present epoch, and lets the key sign. `check_resume` must allow it.
    void resume(Turn& turn);
    [[nodiscard]] Result<void> check_force(const Signers& signers) const;
    [[nodiscard]] Result<void> check_resume() const;

    /// Returns the last block that a handover keeps if it is forced here and now.
    [[nodiscard]] BlockName last_kept_by_force() const;
    /// Whether such a handover keeps this block.
    [[nodiscard]] bool is_kept_by_force(const BlockHash& block) const;
    /// Whether the key's files or a verified certificate show signed blocks that such a handover
    /// would undo.
    [[nodiscard]] bool has_proof_of_later_blocks() const;
    /// Whether a certificate, an accepted handover or the key's record shows that the chain lacks
    /// a block. The key must not resume then, because it could sign that block's rival.
    [[nodiscard]] bool is_behind() const;
    /// Whether the record shows blocks or a proposal that the node does not have.
    [[nodiscard]] bool is_behind_record() const;
    /// Returns an epoch that the record has accepted, if the node has no consent for it any more.
    /// The name is the operator's own, so it may be shown as one to accept.
    [[nodiscard]] std::optional<EpochId> lost_epoch() const;
    /// Whether there is a `lost_epoch`, and the key has sealed blocks there or on the way there.
    [[nodiscard]] bool has_sealed_in_lost_epoch() const;

private:
    [[nodiscard]] bool has_met_awaited_peer() const;
    void note_other_epochs();
    [[nodiscard]] bool is_held() const;
    void leave(Turn& turn, const Consent& consent);
    void take_undone_blocks(Turn& turn);
    void stop_awaiting(Turn& turn);
    void note_block(Turn& turn, const SignedBlock& block);
    void keep_notes(Turn& turn);
    [[nodiscard]] const SignedBlock* find_own_block(
        const std::function<bool(const SignedBlock&)>& fits) const;
    [[nodiscard]] bool has_own_child() const;
    [[nodiscard]] std::vector<SignedBlock> final_blocks_in_files() const;

    ParticipantState& self_;
    CertifiedChain& chain_;
    Voter& voter_;
    Consensus& consensus_;
    PeerViews& peers_;
    const Presence& presence_;
    ClubMachines& machines_;
    const Disputes& disputes_;

    SignerNotes notes_;            ///< ClubMachines has its `machines`
    bool has_kept_notes_ = false;  ///< false for a key from before notes, or one moved without
    std::optional<AwaitedPeer> awaited_peer_;  ///< empty if the driver has asked for no wait
    CopyWait copy_wait_ = CopyWait::over;
    std::array<Height, 2> watched_tips_{};  ///< at the last two watches, the earlier first
    bool has_seen_quorum_ = false;          ///< at the last watch
    std::optional<EpochId> withdrawn_;      ///< by the last consent
    /// Forced epochs that hold up the start, even if their peer leaves, until the operator decides
    /// or a running quorum is seen.
    std::set<EpochId> other_epochs_;
    bool has_declined_ = false;  ///< such epochs; anybody can invent more, so none counts then
};

}  // namespace bezant
