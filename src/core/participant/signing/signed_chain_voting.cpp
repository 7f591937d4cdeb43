// SPDX-License-Identifier: Apache-2.0
// How a signer votes, and what every node learns from the votes of others.
#include <algorithm>

#include "core/participant/participant_state.hpp"
#include "core/participant/peers/conduct.hpp"
#include "core/participant/signing/signed_chain.hpp"
#include "core/participant/turn.hpp"

namespace bezant {

std::optional<std::size_t> SignedChain::position() const {
    return record_ ? position_in(epochs_.current().signers, record_->key) : std::nullopt;
}

Decision SignedChain::next_decision() const {
    return {.epoch = epochs_.current().id, .block = {next(tip().height), {}}};
}

bool SignedChain::may_vote(const Decision& decision) const {
    return position() && start_ == Start::over && !accepted_ && !ahead_ && !is_halted() &&
           record_.value().allows(decision);
}

bool SignedChain::is_vote_due() const {
    const auto own = position();
    return open_ && own && !open_->votes.votes.contains(*own) && may_vote(open_->votes.decision);
}

bool SignedChain::is_proposal_due() const {
    return !open_ && position() == 0U && self_.miner.is_on() &&
           (change_ || self_.pool.size() > 0) && (signs_alone() || has_heard_peer()) &&
           may_vote(next_decision());
}

/// Opens a proposal. The vote for it follows in this turn.
void SignedChain::propose(Turn& turn) {
    Block block = next_block(self_, turn.now, {});
    if (!change_ && block.transactions.size() == 1) return;
    Certificate votes{next_decision()};
    if (change_) votes.decision.next = change_->next;
    bind_block(block, votes.decision);
    const BlockIndex index = self_.archive.add_block(block).value();
    CHECK(self_.archive.validate_block(index) == nullptr, "a template is valid");
    open_ = Proposal{index, std::move(votes), change_ ? change_->approvals : Approvals{}};
    turn.effects.notice(BlockMined{index});
}

void SignedChain::vote(Turn& turn) {
    Proposal& open = open_.value();
    VoteRecord& record = record_.value();
    open.votes.votes[position().value()] =
        self_.wallet.key().sign(vote_message(open.votes.decision).view());
    record.note(open.votes.decision);
    record.proposal = SignedBlock{self_.archive.assemble(open.block), open.votes, open.approvals};
    keep_record(turn);
    is_status_due_ = true;
}

void SignedChain::keep_record(Turn& turn) const {
    turn.effects.keep({SigningInput::Kind::record, file_with(record_.value())});
}

/// The votes must be true.
void SignedChain::watch_own_vote(Turn& turn, const Certificate& certificate) {
    if (!record_ || accepted_ || certificate.decision.is_forced() ||
        !position_in(epochs_.voters_of(certificate), record_->key) ||
        record_->covers(certificate.decision))
        return;
    record_->note(certificate.decision);
    if (record_->doubt == VoteRecord::Doubt::none) record_->doubt = VoteRecord::Doubt::unknown_vote;
    keep_record(turn);
}

bool SignedChain::examine(Turn& turn, std::span<const Certificate> certificates) {
    for (std::size_t i = 0; i < certificates.size(); ++i) {
        if (i > 0 && !note_conflict(turn, {certificates[i - 1], certificates[i]})) return false;
        if (!examine(turn, certificates[i])) return false;
    }
    return true;
}

// Only what would be news is verified, so repeats cost little.
bool SignedChain::examine(Turn& turn, const Certificate& certificate) {
    const Decision& decision = certificate.decision;
    if (accepted_ || decision.is_forced()) return true;
    if (const auto own = rival_of(certificate)) return note_conflict(turn, {*own, certificate});
    if (decision.epoch != epochs_.current().id || decision.block.height <= tip().height)
        return true;
    if (!epochs_.has_quorum(certificate) || (open_ && open_->votes.decision == decision))
        return examine_open(turn, certificate);
    if (ahead_ && ahead_->decision.block.height >= decision.block.height)
        return note_conflict(turn, {*ahead_, certificate});
    if (!epochs_.has_true_votes(certificate)) return false;
    watch_own_vote(turn, certificate);
    ahead_ = certificate;
    is_status_due_ = true;
    return true;
}

bool SignedChain::examine_open(Turn& turn, const Certificate& certificate) {
    const Decision& decision = certificate.decision;
    if (open_ && open_->votes.decision == decision) {
        Certificate news = certificate;
        for (const auto& [position, vote] : open_->votes.votes) news.votes.erase(position);
        if (news.votes.empty()) return true;
        if (!epochs_.has_true_votes(news)) return false;
        turn.effects.charge(
            {.signatures = static_cast<std::uint32_t>(news.votes.size()), .bytes = 0});
        watch_own_vote(turn, news);
        open_->votes.votes.merge(news.votes);
        is_status_due_ = true;
        return true;
    }
    if (decision.block.height != next(tip().height) || !certificate.votes.contains(0)) return true;
    // A proposer from a backup must learn of its proposal before it makes another.
    const bool is_forgotten = !open_ && position() == 0U && !record_.value().covers(decision);
    if (!is_forgotten && (!open_ || rival_)) return true;
    if (!epochs_.has_true_votes(certificate)) return false;
    watch_own_vote(turn, certificate);
    if (open_) rival_ = certificate;
    is_status_due_ = is_status_due_ || open_;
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

bool SignedChain::note_conflict(Turn& turn, const Equivocation& conflict) {
    if (!contradict(conflict.one.decision, conflict.other.decision) ||
        !epochs_.has_quorum(conflict.one) || !epochs_.has_quorum(conflict.other))
        return true;
    if (accepted_ || is_halted() || (proof_ && !epochs_.is_stopped_by(conflict))) return true;
    if (!epochs_.proves(conflict)) return false;
    proof_ = ConflictProof{self_.archive.parameters(), epochs_.handovers(), conflict};
    turn.effects.keep({SigningInput::Kind::conflict, file_with(*proof_)});
    is_status_due_ = true;
    return true;
}

std::vector<Certificate> SignedChain::evidence(std::span<const Certificate> shown) const {
    if (is_halted()) return {proof_.value().conflict.one, proof_.value().conflict.other};
    std::vector<Certificate> all;
    for (const Certificate& each : shown)
        if (const auto own = all.empty() ? rival_of(each) : std::nullopt) all.push_back(*own);
    if (rival_) all.push_back(*rival_);
    if (ahead_) all.push_back(*ahead_);
    return all;
}

}  // namespace bezant
