// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>

#include "core/participant/turn.hpp"
#include "core/rules/signer_files.hpp"

namespace bezant {

/// The final blocks of a signed network as one node has them: their epochs, the certificates that
/// it knows beyond them, and the epoch that its operator has accepted. It never votes.
class CertifiedChain {
public:
    enum class Mode : std::uint8_t {
        following,  ///< it connects each certified child of its tip, but no forced handover
        rejoining,  ///< it connects only blocks that lead to the epoch which was accepted
        halted,     ///< it connects nothing, because the present signers have certified two blocks
    };
    /// One of these is called whenever a height begins, before mempool and wallet follow the tip.
    struct Hooks {
        std::function<void(Time now, BlockIndex block, const Certificate&)> connected;
        std::function<void(const TipChange&)> cut;
        std::function<void()> found_conflict;
    };

    CertifiedChain(ParticipantState& self, Hooks hooks);

    /// Reads the epochs of the participant's stored chain. Linear in its headers.
    void recall();
    /// Notes that the blocks of earlier events are on their way to the disk.
    void begin_event() { has_moved_ = false; }

    [[nodiscard]] const Epochs& epochs() const { return epochs_; }
    [[nodiscard]] const Signers& signers() const { return epochs_.current().signers; }
    /// Whether the present signers take turns. Otherwise the first one proposes every block.
    [[nodiscard]] bool has_rounds() const { return has_rounds_; }
    [[nodiscard]] Mode mode() const;
    [[nodiscard]] BlockName tip() const;
    /// Returns nothing for genesis.
    [[nodiscard]] const std::optional<Certificate>& tip_certificate() const { return tip_; }
    /// Whether this event has moved the tip. The store gets that block only after the event.
    [[nodiscard]] bool has_moved() const { return has_moved_; }
    [[nodiscard]] bool contains(const BlockName& block) const;
    /// Returns the epoch and the height of the next block, without a block.
    [[nodiscard]] Decision next_decision() const;
    /// Whether a decision is for that epoch and height.
    [[nodiscard]] bool is_next(const Decision& decision) const;

    /// Verifies votes, however few. The archive remembers each verdict, so a simulation verifies a
    /// vote once for all participants.
    [[nodiscard]] bool has_valid_signatures(const Certificate& certificate) const;
    /// Adds a child of the tip to the archive, if the present epoch may decide it, its votes are
    /// true, however few, and it obeys all rules. Otherwise returns nothing, and the sender is to
    /// blame.
    [[nodiscard]] std::optional<BlockIndex> validate(Turn& turn, const SignedBlock& given);
    /// Whether the operator's consent leaves room for a child of the tip with these votes.
    [[nodiscard]] bool may_take(const Certificate& certificate) const;
    /// Makes a valid child of the tip final by its verified certificate, unless that reveals a
    /// conflict.
    void connect(Turn& turn, BlockIndex block, const Certificate& certificate);

    /// Returns the highest verified certificate above the tip, in this epoch.
    [[nodiscard]] const std::optional<Certificate>& ahead() const { return ahead_; }
    void note_ahead(const Certificate& verified) { ahead_ = verified; }
    /// Returns the chain's certificate that contradicts this one.
    [[nodiscard]] std::optional<Certificate> rival_of(const Certificate& certificate) const;
    /// Stores the proof if two certificates contradict each other, unless it has a proof that
    /// matters as much. Returns false if a vote is forged.
    [[nodiscard]] bool note_conflict(Turn& turn, const Equivocation& conflict);
    /// Returns the last proof of a conflict that it has seen, even if that no longer halts it.
    [[nodiscard]] const std::optional<ConflictProof>& proof() const { return proof_; }
    void load_proof(ConflictProof stored) { proof_ = std::move(stored); }

    /// Turns to the last of these epochs, and undoes the blocks that are known not to lead there.
    /// Only the operator's consent leads here.
    void rejoin(Turn& turn, Epochs target);
    /// Gives up an accepted epoch that was forced: undoes its handover and all later blocks, and
    /// rejoins nothing. Only the operator's order leads here.
    void leave(Turn& turn, const EpochId& forced);
    /// Returns the height up to which the chain stays if it leaves that epoch.
    [[nodiscard]] Height height_kept_without(const EpochId& forced) const;
    /// While it rejoins, undoes the blocks that are not known to lead to the accepted epoch.
    void cut_to_kept_blocks(Turn& turn);
    [[nodiscard]] bool is_rejoining() const { return rejoining_.has_value(); }
    /// Returns the epochs that it rejoins, or else its own.
    [[nodiscard]] const Epochs& accepted_epochs() const {
        return rejoining_ ? rejoining_->epochs : epochs_;
    }
    /// Whether the handovers of the epoch that it rejoins name this block.
    [[nodiscard]] bool is_required(const BlockName& block) const;
    /// Returns the height up to which the chain is known to lead to the last of these epochs.
    [[nodiscard]] Height height_kept_by(const Epochs& target) const;
    /// Refuses if the chain can have no further handover.
    [[nodiscard]] Result<void> check_room_for_handover() const;

private:
    struct Rejoining {
        Epochs epochs;
        std::map<Height, BlockHash> required;  ///< the blocks that their handovers name
    };

    void cut_at(Turn& turn, Height height);
    void begin_height();

    ParticipantState& self_;
    Hooks hooks_;
    Epochs epochs_;
    bool has_rounds_ = false;
    bool has_moved_ = false;
    std::optional<Certificate> tip_;
    std::optional<Certificate> ahead_;
    std::optional<ConflictProof> proof_;
    std::optional<Rejoining> rejoining_;
};

}  // namespace bezant
