// SPDX-License-Identifier: Apache-2.0
// How the next block is chosen without rounds: the first signer proposes it, and each signer seals
// the first valid proposal. Lone signers work so, and the epochs that version 0.2.0 has begun.
#include "core/participant/participant_state.hpp"
#include "core/participant/signing/consensus.hpp"

namespace bezant {

const Consensus::OpenProposal* Consensus::open_proposal() const {
    const auto* const choice = std::get_if<FixedChoice>(&choice_);
    return choice != nullptr && choice->open ? &*choice->open : nullptr;
}

bool Consensus::is_seal_due() const {
    const OpenProposal* const open = open_proposal();
    return open != nullptr && voter_.check_seal(open->votes.decision) &&
           !open->votes.votes.contains(voter_.position().value());
}

bool Consensus::is_proposal_due(const FixedChoice& choice) const {
    return !choice.open && voter_.position() == 0U && self_.miner.is_on() && has_work() &&
           (voter_.signs_alone() || peers_.has_heard_any()) &&
           voter_.check_seal(chain_.next_decision());
}

/// Opens a proposal if one is due. The proposer's seal follows in this event, before any peer hears
/// of the block.
void Consensus::propose(Turn& turn, FixedChoice& choice) {
    if (!is_proposal_due(choice)) return;
    if (const auto made = make_block(turn, {}))
        choice.open = {made->block, {made->decision}, made->approvals};
}

/// Seals the open proposal if that is due, and connects it once it has a quorum.
void Consensus::advance(Turn& turn, FixedChoice& choice) {
    if (!choice.open) return;
    OpenProposal& open = *choice.open;
    if (!agenda_.is_review_due && is_seal_due() &&
        voter_.seal(turn, open.block, open.votes, open.approvals))
        agenda_.is_status_due = true;
    if (chain_.epochs().has_quorum(open.votes) && chain_.mode() != CertifiedChain::Mode::halted)
        chain_.connect(turn, open.block, Certificate{open.votes});
}

/// Asks for a further event, if a seal or a proposal is due.
void Consensus::set_alarms(Turn& turn, const FixedChoice& choice) {
    if (!sign_alarm_.is_set() && (is_seal_due() || is_proposal_due(choice)))
        sign_alarm_.set(turn, choice.open ? Duration{} : gathering_time(turn.now));
}

/// Learns from unverified votes above the tip: more of them for the open proposal, or a second
/// proposal for its height. Returns false if a vote is forged.
bool Consensus::learn_votes(Turn& turn, FixedChoice& choice, const Certificate& certificate) {
    const Decision& decision = certificate.decision;
    if (choice.open && choice.open->votes.decision == decision) {
        Certificate news = certificate;
        for (const auto& [position, vote] : choice.open->votes.votes) news.votes.erase(position);
        if (news.votes.empty()) return true;
        if (!chain_.has_valid_signatures(news)) return false;
        turn.effects.charge(
            {.signatures = static_cast<std::uint32_t>(news.votes.size()), .bytes = 0});
        voter_.note_seals(turn, news);
        choice.open->votes.votes.merge(news.votes);
        agenda_.is_status_due = true;
        return true;
    }
    if (!chain_.is_next(decision) || !certificate.votes.contains(0)) return true;
    // A proposer from a backup must learn of its proposal before it makes another.
    const bool is_forgotten = !choice.open && voter_.position() == 0U && !voter_.covers(decision);
    if (!is_forgotten && (!choice.open || choice.rival)) return true;
    if (!chain_.has_valid_signatures(certificate)) return false;
    voter_.note_seals(turn, certificate);
    if (!choice.open) return true;
    choice.rival = certificate;
    agenda_.is_status_due = true;
    return true;
}

}  // namespace bezant
