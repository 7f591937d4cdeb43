// SPDX-License-Identifier: Apache-2.0
// How a node takes part in rounds: it signs, stores and times what HeightRounds asks for.
#include <algorithm>

#include "core/participant/participant_state.hpp"
#include "core/participant/payments/payment_fetch.hpp"
#include "core/participant/signing/signed_chain.hpp"

namespace bezant {

const HeightRounds* SignedChain::rounds() const {
    const auto* const choice = std::get_if<RoundsChoice>(&choice_);
    return choice != nullptr ? &choice->rounds : nullptr;
}

/// Returns the key's position if it may vote in this height's rounds. A key that may not vote does
/// not wish either, so rounds go on only while a quorum could end them.
std::optional<std::size_t> SignedChain::voter() const {
    const bool may_vote = is_key_active() && record_.value().allows_rounds(next_decision());
    return may_vote ? position() : std::nullopt;
}

/// Returns the vote that the rules ask for, unless the record forbids it. That is the only guard
/// against a fork: whatever the rounds do, a key seals one decision for each height.
std::optional<Ballot> SignedChain::due_vote(const HeightRounds& rounds) const {
    const auto own = voter();
    auto ballot = own ? rounds.due_vote(*own, has_work()) : std::nullopt;
    if (ballot && ballot->phase == VotePhase::seal && !record_.value().allows(ballot->decision))
        return std::nullopt;
    return ballot;
}

bool SignedChain::is_proposal_due(const HeightRounds& rounds) const {
    const auto own = voter();
    return own && self_.miner.is_on() && has_heard_peer() && has_work() && rounds.is_turn_of(*own);
}

/// Signs a ballot and counts the vote. The record has it before the event's messages leave, unless
/// it is a wish. With a commit or a seal, the record also gets the block, so that it survives the
/// crash of all nodes.
void SignedChain::cast(Turn& turn, HeightRounds& rounds, Ballot ballot) {
    const BallotTopic topic = ballot.topic();
    ballot.votes[position().value()] = self_.wallet.key().sign(topic.message().view());
    rounds.add(ballot);
    agenda_.is_relay_due = true;
    if (ballot.phase == VotePhase::wish) return;
    VoteRecord& record = record_.value();
    if (ballot.phase >= VotePhase::commit) {
        const ProposedBlock& held = *rounds.held(topic.subject);
        // A seal from before an accident keeps its block, and the commit only its quorum.
        if (record.allows(held.decision))
            record.proposal = {self_.archive.assemble(held.block), {held.decision}, held.approvals};
    } else if (record.proposal && is_on_chain(record.proposal->certificate.decision.block)) {
        record.proposal.reset();  // The store has that block, so no further write repeats it.
    }
    if (ballot.phase == VotePhase::seal) {
        record.note(ballot.decision);
        record.proposal.value().certificate.votes = ballot.votes;
    }
    keep_rounds(turn, rounds);
}

/// Stores what the key must remember of this height. It drops the same of epochs that its chain has
/// passed, but not of those that a consent has closed, because a withdrawal returns to them.
void SignedChain::keep_rounds(Turn& turn, const HeightRounds& rounds) {
    VoteRecord& record = record_.value();
    std::erase_if(record.rounds, [&](const auto& each) {
        return epochs_.find(each.first) != nullptr && !record.is_closed(each.first);
    });
    record.rounds[epochs_.current().id] = {next(tip().height), rounds.to_keep(position().value())};
    keep_record(turn);
}

/// Counts the votes that the record has kept of this height. It may be repeated.
void SignedChain::restore_rounds(HeightRounds& rounds) const {
    if (!record_) return;
    const auto kept = record_->rounds.find(epochs_.current().id);
    if (kept == record_->rounds.end() || kept->second.height != next(tip().height)) return;
    for (const Ballot& ballot : kept->second.ballots)
        rounds.add(rounds.tally().news_in(ballot, position()));
}

/// Proposes, if that is due: the block of the highest prepare quorum, on which others may be
/// locked; otherwise a new one; otherwise any held one, so that work which it has counted comes to
/// an end.
void SignedChain::propose(Turn& turn, HeightRounds& rounds) {
    if (!is_proposal_due(rounds)) return;
    std::optional<Decision> decision;
    if (const Ballot* const prepared = rounds.highest_quorum(VotePhase::prepare)) {
        decision = prepared->decision;
    } else if (auto made = make_block(turn)) {
        decision = made->decision;
        rounds.hold(*std::move(made));
    } else if (const ProposedBlock* const held = rounds.any_held()) {
        decision = held->decision;
    }
    if (decision) cast(turn, rounds, {VotePhase::prepare, rounds.round(position()), *decision});
}

/// Wishes to leave a round that has taken too long, if the key could propose something itself.
/// Otherwise rounds, and with them their timeouts, could grow all night.
void SignedChain::time_out(Turn& turn, HeightRounds& rounds) {
    const auto own = voter();
    const auto wish = own && has_work() ? rounds.wish_to_leave(*own) : std::nullopt;
    if (!wish ||
        (rounds.any_held() == nullptr && ready_change() == nullptr &&
         next_block(self_, turn.now, {.only = passing_payments()}).transactions.size() == 1))
        return;
    cast(turn, rounds, *wish);
    agenda_.is_flush_due = true;
}

/// Casts the votes that are due, and connects a held block that has a certificate. In the event
/// that moved the tip the key only wishes, so its record never has a vote without the parent.
void SignedChain::advance_rounds(Turn& turn, HeightRounds& rounds) {
    while (auto ballot = agenda_.is_review_due ? std::nullopt : due_vote(rounds)) {
        if (agenda_.has_moved && ballot->phase != VotePhase::wish) break;
        cast(turn, rounds, *std::move(ballot));
    }
    if (course() != Course::follows) return;
    std::optional<Certificate> certificate = ahead_;
    if (const Ballot* const sealed = rounds.highest_quorum(VotePhase::seal))
        certificate = {sealed->decision, sealed->votes};
    if (const auto* const held =
            certificate ? rounds.held(vote_message(certificate->decision)) : nullptr)
        connect(turn, held->block, *certificate);
}

/// Sets the alarms of the present round. They run from when work waits, and not from the last
/// block.
void SignedChain::time_rounds(Turn& turn, RoundsChoice& choice) {
    const auto own = voter();
    if (!own || !has_work()) return round_alarm_.cancel();
    const HeightRounds& rounds = choice.rounds;
    const RoundNumber round = rounds.round(own);
    if (std::exchange(choice.timed_round, round) != round) {
        round_alarm_.cancel();
        sign_alarm_.cancel();
    }
    const Duration timeout = round_timeout * (std::int64_t{round} + 1);
    if (rounds.wish_to_leave(*own)) round_alarm_.set(turn, timeout);
    if (agenda_.has_moved && due_vote(rounds)) {
        sign_alarm_.set(turn, {});
    } else if (!sign_alarm_.is_set() && is_proposal_due(rounds)) {
        // A tenth of the round lets the locks of slower signers arrive.
        const Duration for_locks{rounds.may_have_lock() ? timeout.microseconds / 10 : 0};
        sign_alarm_.set(turn, std::max(for_locks, gathering_time(turn.now)));
    }
}

/// Verifies and counts the new votes in a peer's ballot. A prepare or commit of the own key that is
/// above all that the record has, or differs from it, stops the key as an unknown seal does.
SignedChain::Verdict SignedChain::take_ballot(Turn& turn, HeightRounds& rounds,
                                              const Ballot& ballot) {
    const Decision& decision = ballot.decision;
    if (decision.epoch != epochs_.current().id || decision.block.height != next(tip().height))
        return Verdict::skipped;
    const auto own = position();
    const Ballot news = rounds.tally().news_in(ballot, own);
    if (news.votes.empty()) return Verdict::skipped;
    if (!has_valid_signatures(news, epochs_.current().signers)) return Verdict::invalid;
    turn.effects.charge({.signatures = static_cast<std::uint32_t>(news.votes.size()), .bytes = 0});
    const Ballot* const last = own ? rounds.tally().highest(news.phase, *own) : nullptr;
    const bool is_unknown = own && news.votes.contains(*own) && news.phase != VotePhase::wish &&
                            (last == nullptr || last->round <= news.round);
    rounds.add(news);
    if (news.phase == VotePhase::seal) {
        detect_unknown_seal(turn, {decision, news.votes});
    } else if (is_unknown && !record_.value().has_passed(decision)) {
        record_.value().note_unknown_vote();
        keep_rounds(turn, rounds);
    } else if (news.phase == VotePhase::wish && news.round > 0) {
        // Its signer has payments that we may have asked a frozen peer for.
        give_up_payments_after(turn, Duration{round_timeout.microseconds / 2});
    }
    return Verdict::taken;
}

/// Holds a proposed child of the tip if it is valid, and counts the seals that come with it.
SignedChain::Verdict SignedChain::take_proposed(Turn& turn, HeightRounds& rounds,
                                                const SignedBlock& given) {
    const Certificate& seals = given.certificate;
    if (given.block.header.previous != tip().hash) return Verdict::skipped;
    if (rounds.held(vote_message(seals.decision)) == nullptr) {
        const auto block = is_approved(given) ? validate(turn, given) : std::nullopt;
        if (!block) return Verdict::invalid;
        rounds.hold({*block, seals.decision, given.approvals});
    }
    (void)take_ballot(turn, rounds, {VotePhase::seal, 0, seals.decision, seals.votes});
    return Verdict::taken;
}

}  // namespace bezant
