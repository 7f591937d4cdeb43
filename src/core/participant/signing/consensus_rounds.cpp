// SPDX-License-Identifier: Apache-2.0
// How a node takes part in rounds: it times what HeightRounds asks for, and has the Voter sign it.
#include <algorithm>

#include "core/participant/participant_state.hpp"
#include "core/participant/payments/payment_fetch.hpp"
#include "core/participant/signing/consensus.hpp"

namespace bezant {

namespace {

CastVote described(const Ballot& ballot, const HeightRounds& rounds,
                   std::optional<std::size_t> own) {
    using enum CastVote::Kind;
    const std::array kinds{ballot.round == 0 ? heartbeat : wish,
                           rounds.proposer(ballot.round) == own ? proposal : prepare, commit, seal};
    const ProposedBlock* const held = rounds.held(vote_message(ballot.decision));
    return {kinds.at(std::to_underlying(ballot.phase)), ballot.decision.block.height, ballot.round,
            held != nullptr ? held->block : no_block};
}

}  // namespace

/// Returns the key's position if it may vote in this height's rounds. A key that may not vote does
/// not wish either, so rounds go on only while a quorum could end them.
std::optional<std::size_t> Consensus::active_position() const {
    return voter_.check_active() ? voter_.position() : std::nullopt;
}

void Consensus::note_closed(PeerId peer) {
    const auto view = peers_.all().find(peer);
    if (view == peers_.all().end()) return;
    if (const auto signer = links_.signer_of(view->second)) closed_[*signer] = true;
}

/// Returns the signers whose links have lately closed, and who are not back. A new link is not
/// enough, because a node that has restarted listens for some seconds before it signs.
SignerSet Consensus::gone_signers() const {
    const SignerSet closed = closed_ | closed_before_;
    return closed.none() ? closed : closed & ~links_.signing_peers();
}

/// Returns the vote that the rules ask for, unless the Voter would refuse it.
std::optional<Ballot> Consensus::due_vote(const HeightRounds& rounds) const {
    const auto own = active_position();
    auto ballot = own ? rounds.due_vote(*own, has_work(), gone_signers()) : std::nullopt;
    if (ballot && !voter_.check_vote(*ballot, rounds.tally())) return std::nullopt;
    return ballot;
}

/// A proposal is the proposer's own prepare, so her lock must allow it.
bool Consensus::is_proposal_due(const HeightRounds& rounds) const {
    const auto own = active_position();
    if (!own || !self_.miner.is_on() || !peers_.has_heard_any() || !has_work() ||
        !rounds.is_turn_of(*own))
        return false;
    const Ballot* const prepared = rounds.highest_quorum(VotePhase::prepare);
    const Ballot proposal{VotePhase::prepare, rounds.round(own),
                          prepared != nullptr ? prepared->decision : chain_.next_decision()};
    return voter_.check_vote(proposal, rounds.tally()).has_value();
}

/// Returns how many bytes of payments a new block gets. A retry never costs more than the try
/// before it: each round halves the limit, and no block outgrows the held ones.
PaymentBytes Consensus::proposal_bytes(const HeightRounds& rounds) const {
    const RoundNumber round = rounds.round(voter_.position());
    if (round == 0) return {.enough = size_.limit()};
    const std::size_t halved = size_.limit() >> std::min<RoundNumber>(round, 31);
    if (rounds.blocks().empty()) return {.most = halved};
    std::size_t largest = 0;
    for (const auto& [subject, held] : rounds.blocks())
        largest = std::max(largest, payment_bytes_in(held.block));
    return {.most = std::min(halved, largest)};
}

/// Returns whether the Voter has signed the ballot.
bool Consensus::cast(Turn& turn, HeightRounds& rounds, Ballot ballot) {
    const CastVote vote = described(ballot, rounds, voter_.position());
    if (!voter_.vote(turn, rounds, std::move(ballot))) return false;
    turn.effects.voted(vote);
    agenda_.is_relay_due = true;
    return true;
}

/// Proposes, if that is due: the block of the highest prepare quorum, on which others may be
/// locked; otherwise a new one; otherwise any held one, so that work which it has counted comes to
/// an end.
void Consensus::propose(Turn& turn, HeightRounds& rounds) {
    if (!is_proposal_due(rounds)) return;
    std::optional<Decision> decision;
    if (const Ballot* const prepared = rounds.highest_quorum(VotePhase::prepare)) {
        decision = prepared->decision;
    } else if (auto made = make_block(turn, proposal_bytes(rounds))) {
        if (!proposed_) proposed_ = {made->block, turn.now};
        decision = made->decision;
        rounds.hold(*std::move(made));
    } else if (const ProposedBlock* const held = rounds.any_held()) {
        decision = held->decision;
    }
    if (decision)
        cast(turn, rounds, {VotePhase::prepare, rounds.round(voter_.position()), *decision});
}

/// Wishes to leave a round that has taken too long, if the key could propose something itself.
/// Otherwise rounds, and with them their timeouts, could grow all night.
void Consensus::time_out(Turn& turn, HeightRounds& rounds) {
    const auto own = active_position();
    const auto wish = own && has_work() ? rounds.wish_to_leave(*own) : std::nullopt;
    if (!wish || (rounds.any_held() == nullptr && handovers_.ready_change() == nullptr &&
                  next_block(self_, turn.now, {.only = floods_.passing(), .bytes = {.most = 0}})
                          .transactions.size() == 1))
        return;
    cast(turn, rounds, *wish);
    has_timed_out_ = agenda_.is_flush_due = true;
}

/// In the event that moved the tip, the Voter signs only wishes; an alarm brings the other votes.
void Consensus::advance(Turn& turn, HeightRounds& rounds) {
    while (auto ballot = agenda_.is_review_due ? std::nullopt : due_vote(rounds))
        if (!cast(turn, rounds, *std::move(ballot))) break;
    if (chain_.mode() != CertifiedChain::Mode::following) return;
    std::optional<Certificate> certificate = chain_.ahead();
    if (const Ballot* const sealed = rounds.highest_quorum(VotePhase::seal))
        certificate = {sealed->decision, sealed->votes};
    if (const auto* const held =
            certificate ? rounds.held(vote_message(certificate->decision)) : nullptr)
        chain_.connect(turn, held->block, *certificate);
}

/// Sets the alarms of the present round. They run from when work waits, and not from the last
/// block.
void Consensus::set_alarms(Turn& turn, const HeightRounds& rounds) {
    const auto own = active_position();
    if (!own || !has_work()) return round_alarm_.cancel();
    if (!works_since_) works_since_ = turn.now;
    const RoundNumber round = rounds.round(own);
    if (std::exchange(timed_round_, round) != round) {
        round_alarm_.cancel();
        sign_alarm_.cancel();
    }
    const Duration timeout = self_.options.round_timeout * (std::int64_t{round} + 1);
    if (rounds.wish_to_leave(*own)) round_alarm_.set(turn, timeout);
    if (chain_.has_moved() && due_vote(rounds)) {
        sign_alarm_.set(turn, {});
    } else if (!sign_alarm_.is_set() && is_proposal_due(rounds)) {
        // A tenth of the round lets the locks of slower signers arrive.
        const Duration for_locks{rounds.may_have_lock() ? timeout.microseconds / 10 : 0};
        sign_alarm_.set(turn, std::max(for_locks, gathering_time(turn.now)));
    }
}

// A prepare or commit of the own key that is above all that the tally has, or differs from it,
// suspends the key as an unknown seal does.
Consensus::Verdict Consensus::take_ballot(Turn& turn, const Ballot& ballot) {
    auto& rounds = std::get<HeightRounds>(choice_);
    if (!chain_.is_next(ballot.decision)) return Verdict::skipped;
    const auto own = voter_.position();
    const Ballot news = rounds.tally().news_in(ballot, own);
    if (news.votes.empty()) return Verdict::skipped;
    if (!has_valid_signatures(news, chain_.signers(), self_.archive.signatures()))
        return Verdict::invalid;
    turn.effects.charge({.signatures = static_cast<std::uint32_t>(news.votes.size()), .bytes = 0});
    const Ballot* const last = own ? rounds.tally().highest(news.phase, *own) : nullptr;
    const bool is_unknown =
        own && news.votes.contains(*own) && (last == nullptr || last->round <= news.round);
    rounds.add(news);
    if (news.phase == VotePhase::seal) {
        voter_.note_seals(turn, {news.decision, news.votes});
    } else if (news.phase != VotePhase::wish) {
        if (is_unknown) voter_.note_unknown_vote(turn, rounds);
    } else if (news.round > 0) {
        // Its signer has payments that we may have asked a frozen peer for.
        give_up_payments_after(turn, Duration{self_.options.round_timeout.microseconds / 2});
    }
    return Verdict::taken;
}

Consensus::Verdict Consensus::take_proposed(Turn& turn, const SignedBlock& given) {
    auto& rounds = std::get<HeightRounds>(choice_);
    const Certificate& seals = given.certificate;
    if (given.block.header.previous != chain_.tip().hash) return Verdict::skipped;
    if (rounds.held(vote_message(seals.decision)) == nullptr) {
        const auto block =
            handovers_.is_approved(given) ? chain_.validate(turn, given) : std::nullopt;
        if (!block) return Verdict::invalid;
        rounds.hold({*block, seals.decision, given.approvals});
    }
    (void)take_ballot(turn, {VotePhase::seal, 0, seals.decision, seals.votes});
    return Verdict::taken;
}

}  // namespace bezant
