// SPDX-License-Identifier: Apache-2.0
// How the next block is chosen without rounds: the first signer proposes it, and each signer seals
// the first valid proposal. Lone signers work so, and the epochs that release 50e74a1 has begun.
#include "core/participant/participant_state.hpp"
#include "core/participant/signing/signed_chain.hpp"

namespace bezant {

const SignedChain::FixedChoice::Proposal* SignedChain::open_proposal() const {
    const auto* const choice = std::get_if<FixedChoice>(&choice_);
    return choice != nullptr && choice->open ? &*choice->open : nullptr;
}

/// Returns the open proposal, if the peer may see it. An older node would take the approvals of a
/// handover to rounds for forged ones, and disconnect.
const SignedChain::FixedChoice::Proposal* SignedChain::proposal_for(const Peer& peer) const {
    const FixedChoice::Proposal* const open = open_proposal();
    const bool is_too_new =
        open != nullptr && begins_rounds(self_.archive.blocks()[open->block].header);
    return is_too_new && !is_current(peer) ? nullptr : open;
}

bool SignedChain::is_fixed_vote_due() const {
    const FixedChoice::Proposal* const open = open_proposal();
    return open != nullptr && is_key_active() && !open->votes.votes.contains(position().value()) &&
           record_.value().allows(open->votes.decision);
}

bool SignedChain::is_fixed_proposal_due() const {
    return open_proposal() == nullptr && position() == 0U && self_.miner.is_on() && has_work() &&
           (signs_alone() || has_heard_peer()) && is_key_active() &&
           record_.value().allows(next_decision());
}

/// Opens a proposal if one is due. The proposer's vote follows in this event, before any peer hears
/// of the block.
void SignedChain::propose_fixed(Turn& turn, FixedChoice& choice) {
    if (!is_fixed_proposal_due()) return;
    if (const auto made = make_block(turn))
        choice.open = {made->block, {made->decision}, made->approvals};
}

/// Seals the open proposal if that is due, and connects it once it has a quorum. The key does not
/// vote in the event that moved the tip, so its record never has a vote without the parent.
void SignedChain::advance_fixed(Turn& turn, FixedChoice& choice) {
    if (!choice.open) return;
    FixedChoice::Proposal& open = *choice.open;
    if (!agenda_.has_moved && !agenda_.is_review_due && is_fixed_vote_due()) {
        VoteRecord& record = record_.value();
        open.votes.votes[position().value()] =
            self_.wallet.key().sign(vote_message(open.votes.decision).view());
        record.note(open.votes.decision);
        record.proposal = {self_.archive.assemble(open.block), open.votes, open.approvals};
        keep_record(turn);
        agenda_.is_status_due = true;
    }
    if (epochs_.has_quorum(open.votes) && course() != Course::halted)
        connect(turn, open.block, Certificate{open.votes});
}

/// Asks for a further event, if a vote or a proposal is due.
void SignedChain::time_fixed(Turn& turn) {
    if (!sign_alarm_.is_set() && (is_fixed_vote_due() || is_fixed_proposal_due()))
        sign_alarm_.set(turn, open_proposal() != nullptr ? Duration{} : gathering_time(turn.now));
}

/// Learns from unverified votes above the tip: more of them for the open proposal, or a second
/// proposal for its height. Returns false if a vote is forged.
bool SignedChain::learn_votes(Turn& turn, FixedChoice& choice, const Certificate& certificate) {
    const Decision& decision = certificate.decision;
    if (choice.open && choice.open->votes.decision == decision) {
        Certificate news = certificate;
        for (const auto& [position, vote] : choice.open->votes.votes) news.votes.erase(position);
        if (news.votes.empty()) return true;
        if (!epochs_.has_valid_signatures(news)) return false;
        turn.effects.charge(
            {.signatures = static_cast<std::uint32_t>(news.votes.size()), .bytes = 0});
        detect_unknown_seal(turn, news);
        choice.open->votes.votes.merge(news.votes);
        agenda_.is_status_due = true;
        return true;
    }
    if (decision.block.height != next(tip().height) || !certificate.votes.contains(0)) return true;
    // A proposer from a backup must learn of its proposal before it makes another.
    const bool is_forgotten = !choice.open && position() == 0U && !record_.value().covers(decision);
    if (!is_forgotten && (!choice.open || choice.rival)) return true;
    if (!epochs_.has_valid_signatures(certificate)) return false;
    detect_unknown_seal(turn, certificate);
    if (!choice.open) return true;
    choice.rival = certificate;
    agenda_.is_status_due = true;
    return true;
}

}  // namespace bezant
