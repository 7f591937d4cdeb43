// SPDX-License-Identifier: Apache-2.0
// When a key may vote, and what every node learns from the certificates that others show.
#include "core/participant/participant_state.hpp"
#include "core/participant/signing/signed_chain.hpp"

namespace bezant {

/// Returns the place of the node's key in the present list, if it has a key and that is there.
std::optional<std::size_t> SignedChain::position() const {
    return record_ ? position_in(epochs_.current().signers, record_->key) : std::nullopt;
}

/// Returns the epoch and the height of the next block, without a block.
Decision SignedChain::next_decision() const {
    return {.epoch = epochs_.current().id, .block = {next(tip().height), {}}};
}

/// Whether the key is a present signer, and the node has no reason to think that its tip is not the
/// newest block. Each vote also needs the leave of the record.
bool SignedChain::is_key_active() const {
    return position() && wait_.stage == Start::over && course() == Course::follows && !ahead_;
}

/// Stores the record. It is on the disk before any later effect of this event.
void SignedChain::keep_record(Turn& turn) const {
    turn.effects.keep({SigningInput::Kind::record, file_with(record_.value())});
}

/// Guards against double signing. If the verified votes have one of this key that its record lacks,
/// the key is from a backup or runs twice. The record then gets that vote, and the key signs
/// nothing until its operator resumes it.
void SignedChain::detect_unknown_seal(Turn& turn, const Certificate& certificate) {
    if (!record_ || rejoining_ || certificate.decision.is_forced() ||
        !position_in(epochs_.voters_of(certificate), record_->key) ||
        record_->covers(certificate.decision))
        return;
    record_->note(certificate.decision);
    record_->note_unknown_vote();
    keep_record(turn);
}

/// Learns from unverified certificates, of which neighbours may conflict. Returns false if a vote
/// is forged.
bool SignedChain::learn_from(Turn& turn, std::span<const Certificate> certificates) {
    for (std::size_t i = 0; i < certificates.size(); ++i) {
        if (i > 0 && !note_conflict(turn, {certificates[i - 1], certificates[i]})) return false;
        if (!learn_from(turn, certificates[i])) return false;
    }
    return true;
}

/// Learns of a conflict, of a block above the tip, or of votes for a fixed proposer's block. It
/// verifies only what would be news, so repeats cost little. Returns false if a vote is forged.
bool SignedChain::learn_from(Turn& turn, const Certificate& certificate) {
    const Decision& decision = certificate.decision;
    if (rejoining_ || decision.is_forced()) return true;
    if (const auto own = rival_of(certificate)) return note_conflict(turn, {*own, certificate});
    if (decision.epoch != epochs_.current().id || decision.block.height <= tip().height)
        return true;
    const FixedChoice::Proposal* const open = open_proposal();
    if (!epochs_.has_quorum(certificate) || (open != nullptr && open->votes.decision == decision))
        return has_rounds() || learn_votes(turn, std::get<FixedChoice>(choice_), certificate);
    if (ahead_ && ahead_->decision.block.height >= decision.block.height)
        return note_conflict(turn, {*ahead_, certificate});
    if (!epochs_.has_valid_signatures(certificate)) return false;
    detect_unknown_seal(turn, certificate);
    ahead_ = certificate;
    agenda_.is_status_due = true;
    return true;
}

/// Returns the chain's certificate that contradicts this one.
std::optional<Certificate> SignedChain::rival_of(const Certificate& certificate) const {
    const Decision& decision = certificate.decision;
    if (decision.block.height > tip().height || !epochs_.has_quorum(certificate))
        return std::nullopt;
    const BlockIndex block = self_.chain.block_at(decision.block.height);
    const bool is_same =
        decision.is_handover()
            ? epochs_.find(epoch_after(decision)) != nullptr
            : is_on_chain(decision.block) && !hands_over(self_.archive.blocks()[block].header);
    const auto own = is_same ? std::nullopt : self_.archive.certificate(block);
    return own && contradict(own->decision, decision) ? own : std::nullopt;
}

/// Stores the proof if two certificates contradict each other, unless it has a proof that matters
/// as much. Returns false if a vote is forged.
bool SignedChain::note_conflict(Turn& turn, const Equivocation& conflict) {
    if (!contradict(conflict.one.decision, conflict.other.decision) ||
        !epochs_.has_quorum(conflict.one) || !epochs_.has_quorum(conflict.other))
        return true;
    if (course() != Course::follows || (proof_ && !epochs_.is_stopped_by(conflict))) return true;
    if (!epochs_.proves(conflict)) return false;
    proof_ = ConflictProof{self_.archive.parameters(), epochs_.handovers(), conflict};
    turn.effects.keep({SigningInput::Kind::conflict, file_with(*proof_)});
    agenda_.is_status_due = true;
    return true;
}

std::vector<Certificate> SignedChain::evidence(std::span<const Certificate> shown) const {
    if (course() == Course::halted)
        return {proof_.value().conflict.one, proof_.value().conflict.other};
    std::vector<Certificate> all;
    for (const Certificate& each : shown)
        if (const auto own = all.empty() ? rival_of(each) : std::nullopt) all.push_back(*own);
    if (const auto* const fixed = std::get_if<FixedChoice>(&choice_);
        fixed != nullptr && fixed->rival)
        all.push_back(*fixed->rival);
    if (ahead_) all.push_back(*ahead_);
    return all;
}

}  // namespace bezant
