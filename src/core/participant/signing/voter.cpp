// SPDX-License-Identifier: Apache-2.0
#include "core/participant/signing/voter.hpp"

#include <algorithm>
#include <ranges>

namespace bezant {

namespace {

Voter::Verdict refuse_vote(VoteRefusal reason) { return unexpected{reason}; }

}  // namespace

void Voter::load(Turn& turn, ByteView file) {
    if (auto record = content_in<VoteRecord>(file); record && record->key == key_.public_key())
        record_ = *std::move(record);
    if (const auto& tip = chain_.tip_certificate()) note_seals(turn, *tip);
}

Voter::Verdict Voter::check_active() const {
    using enum VoteRefusal;
    if (!position()) return refuse_vote(not_a_signer);
    if (wait_ != StartWait::over) return refuse_vote(starting);
    if (chain_.mode() != CertifiedChain::Mode::following) return refuse_vote(not_following);
    if (is_suspended()) return refuse_vote(suspended);
    if (has_closed_epoch()) return refuse_vote(epoch_closed);
    if (has_passed(chain_.next_decision())) return refuse_vote(height_passed);
    if (chain_.ahead()) return refuse_vote(behind);
    return {};
}

bool Voter::is_ready() const {
    const Verdict active = check_active();
    return active || active.error() == VoteRefusal::behind;
}

Voter::Verdict Voter::check_decision(const Decision& decision) const {
    if (!chain_.is_next(decision)) return refuse_vote(VoteRefusal::other_height);
    return check_active();
}

// This is the only guard against a fork: whatever the rounds do, a key seals one decision for each
// epoch and height.
Voter::Verdict Voter::check_seal(const Decision& decision) const {
    if (const Verdict allowed = check_decision(decision); !allowed) return allowed;
    if (record_.value().has_sealed_rival(decision)) return refuse_vote(VoteRefusal::sealed_rival);
    return {};
}

Voter::Verdict Voter::check_vote(const Ballot& ballot, const VoteTally& tally) const {
    using enum VoteRefusal;
    const Verdict allowed = ballot.phase == VotePhase::seal ? check_seal(ballot.decision)
                                                            : check_decision(ballot.decision);
    if (!allowed || ballot.phase == VotePhase::wish) return allowed;
    const Hash256 subject = vote_message(ballot.decision);
    const auto prepared = last_round(VotePhase::prepare);
    const auto lock = last_round(VotePhase::commit);
    if (ballot.phase == VotePhase::prepare) {
        if (prepared >= ballot.round || lock >= ballot.round) return refuse_vote(round_passed);
        if (lock && !tally.has_quorum_since({VotePhase::prepare, *lock, subject}))
            return refuse_vote(locked);
    } else if (ballot.phase == VotePhase::commit) {
        if (prepared > ballot.round || lock >= ballot.round) return refuse_vote(round_passed);
        const Ballot* const prepares = tally.find({VotePhase::prepare, ballot.round, subject});
        if (prepares == nullptr || !tally.is_quorum(*prepares)) return refuse_vote(no_quorum);
    } else if (!tally.has_quorum_since({VotePhase::commit, 0, subject})) {
        return refuse_vote(no_quorum);
    }
    return {};
}

Voter::Verdict Voter::vote(Turn& turn, HeightRounds& rounds, Ballot ballot) {
    if (const Verdict allowed = check_vote(ballot, rounds.tally()); !allowed) return allowed;
    const bool binds = ballot.phase != VotePhase::wish;
    if (binds && chain_.has_moved()) return refuse_vote(VoteRefusal::parent_unstored);
    const BallotTopic topic = ballot.topic();
    ballot.votes = {{position().value(), key_.sign(topic.message().view())}};
    rounds.add(ballot);
    if (!binds) return {};
    VoteRecord& record = record_.value();
    const ProposedBlock* const held = rounds.held(topic.subject);
    CHECK(held != nullptr, "a key votes only for blocks that its node has validated");
    if (ballot.phase == VotePhase::prepare) {
        // The store has that block, so no further write repeats it.
        if (record.proposal && chain_.contains(record.proposal->certificate.decision.block))
            record.proposal.reset();
    } else if (!record.has_sealed_rival(held->decision)) {
        // A seal from before an accident keeps its block, and the commit only its quorum.
        record.proposal = {archive_.assemble(held->block), {held->decision}, held->approvals};
    }
    if (ballot.phase == VotePhase::seal) {
        record.note_seal(ballot.decision);
        record.proposal.value().certificate.votes = ballot.votes;
    }
    store_rounds(turn, rounds);
    return {};
}

Voter::Verdict Voter::seal(Turn& turn, BlockIndex block, Certificate& votes,
                           const Approvals& approvals) {
    if (const Verdict allowed = check_seal(votes.decision); !allowed) return allowed;
    if (chain_.has_rounds()) return refuse_vote(VoteRefusal::no_quorum);
    if (chain_.has_moved()) return refuse_vote(VoteRefusal::parent_unstored);
    VoteRecord& record = record_.value();
    votes.votes[position().value()] = key_.sign(vote_message(votes.decision).view());
    record.note_seal(votes.decision);
    record.proposal = {archive_.assemble(block), votes, approvals};
    store(turn);
    return {};
}

Voter::Verdict Voter::force(Certificate& handover) {
    const Decision& decision = handover.decision;
    if (!decision.is_forced()) return refuse_vote(VoteRefusal::not_forced);
    if (key() != decision.next.at(0)) return refuse_vote(VoteRefusal::not_a_signer);
    handover.votes[0] = key_.sign(vote_message(decision).view());
    record_.value().suspension = Suspension::none;
    wait_ = StartWait::over;
    return {};
}

Voter::Verdict Voter::approve(SignerChange& change) const {
    const auto own = key();
    if (!own || (!position_in(change.current, *own) && !position_in(change.next, *own)))
        return refuse_vote(VoteRefusal::not_a_signer);
    change.approve(key_);
    return {};
}

void Voter::restore(HeightRounds& rounds) const {
    for (const Ballot& ballot : kept_ballots())
        rounds.add(rounds.tally().news_in(ballot, position()));
}

void Voter::note_seals(Turn& turn, const Certificate& verified) {
    if (!record_ || chain_.is_rejoining() || verified.decision.is_forced() ||
        !position_in(chain_.epochs().voters_of(verified), record_->key) ||
        record_->covers(verified.decision))
        return;
    record_->note_seal(verified.decision);
    record_->note_unknown_vote();
    store(turn);
}

void Voter::note_unknown_vote(Turn& turn, const HeightRounds& rounds) {
    if (has_passed(chain_.next_decision())) return;
    record_.value().note_unknown_vote();
    store_rounds(turn, rounds);
}

void Voter::note_other_run(Turn& turn) {
    const Suspension before = suspension();
    record_.value().note_unknown_vote();
    if (suspension() != before) store(turn);
}

void Voter::enter_epoch(Turn& turn, const Epochs& accepted) {
    if (!record_) return;
    record_->seals[chain_.epochs().current().id].is_closed = true;
    for (const Certificate& each : accepted.handovers())
        record_->seals[each.decision.epoch].is_closed = true;
    record_->seals[accepted.current().id].is_closed = false;
    store(turn);
}

void Voter::resume(Turn& turn, const std::set<EpochId>& declined) {
    VoteRecord& record = record_.value();
    for (const EpochId& epoch : declined) record.seals[epoch].is_closed = true;
    if (has_closed_epoch())
        for (const auto& [epoch, last] : seals_elsewhere()) record.seals[epoch].is_closed = true;
    record.seals[chain_.epochs().current().id].is_closed = false;
    record.suspension = Suspension::none;
    store(turn);
}

/// Stores what the key must remember of this height. It drops the same of epochs that its chain has
/// passed, but not of those that a consent has closed, because a withdrawal returns to them.
void Voter::store_rounds(Turn& turn, const HeightRounds& rounds) {
    VoteRecord& record = record_.value();
    std::erase_if(record.rounds, [&](const auto& each) {
        return chain_.epochs().find(each.first) != nullptr && !record.is_closed(each.first);
    });
    const Decision next = chain_.next_decision();
    record.rounds[next.epoch] = {next.block.height, rounds.to_keep(position().value())};
    store(turn);
}

void Voter::store(Turn& turn) const {
    turn.effects.keep({SigningInput::Kind::record, file_with(record_.value())});
}

/// Returns the ballots that the record has of the next height.
std::span<const Ballot> Voter::kept_ballots() const {
    if (!record_) return {};
    const Decision next = chain_.next_decision();
    const auto kept = record_->rounds.find(next.epoch);
    if (kept == record_->rounds.end() || kept->second.height != next.block.height) return {};
    return kept->second.ballots;
}

/// Returns the highest round of the next height in which the record has such a vote of the key.
std::optional<RoundNumber> Voter::last_round(VotePhase phase) const {
    std::optional<RoundNumber> last;
    const std::size_t own = position().value();
    for (const Ballot& ballot : kept_ballots()) {
        if (ballot.phase == phase && ballot.votes.contains(own))
            last = std::max(last.value_or(0), ballot.round);
    }
    return last;
}

std::optional<PublicKey> Voter::key() const {
    return record_ ? std::optional{record_->key} : std::nullopt;
}

std::optional<std::size_t> Voter::position() const {
    return record_ ? position_in(chain_.signers(), record_->key) : std::nullopt;
}

Suspension Voter::suspension() const { return record_ ? record_->suspension : Suspension::none; }

const SignedBlock* Voter::last_block() const {
    return record_ && record_->proposal ? &*record_->proposal : nullptr;
}

std::optional<LastSeal> Voter::last_seal(const EpochId& epoch) const {
    if (!record_ || !record_->seals.contains(epoch)) return std::nullopt;
    return record_->seals.at(epoch);
}

bool Voter::is_unused() const {
    return !record_ || (record_->seals.empty() && record_->rounds.empty());
}

bool Voter::covers(const Decision& decision) const { return record_ && record_->covers(decision); }

bool Voter::has_passed(const Decision& decision) const {
    return record_ && record_->has_passed(decision);
}

bool Voter::has_closed_epoch() const {
    if (const auto last = last_seal(chain_.epochs().current().id)) return last->is_closed;
    for (const Certificate& handover : std::views::reverse(chain_.epochs().handovers())) {
        if (handover.decision.is_forced()) break;
        if (const auto last = last_seal(handover.decision.epoch)) return last->is_closed;
    }
    return false;
}

std::map<EpochId, LastSeal> Voter::seals_elsewhere() const {
    if (!record_) return {};
    std::map<EpochId, LastSeal> seals = record_->seals;
    std::erase_if(seals,
                  [&](const auto& each) { return chain_.epochs().find(each.first) != nullptr; });
    return seals;
}

}  // namespace bezant
