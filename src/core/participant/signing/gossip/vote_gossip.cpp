// SPDX-License-Identifier: Apache-2.0
#include "core/participant/signing/gossip/vote_gossip.hpp"

#include <algorithm>
#include <functional>

#include "core/participant/participant_state.hpp"
#include "core/participant/peers/conduct.hpp"

namespace bezant {

namespace {

/// After so long, withheld votes are sent, and more peers are asked for a missing block.
constexpr Duration flush_interval = milliseconds(250);
/// For each signer and height, a peer may send so many messages without news and without charge.
constexpr std::size_t free_repeats = 8;

/// Returns the signers that a peer claims to be, or to be connected to.
SignerSet direct_signers(const RunningKeys& keys, const Signers& signers) {
    SignerSet direct;
    for (std::size_t i = 0; i < signers.size(); ++i) {
        const auto found = keys.distances.find(signers[i]);
        direct[i] = found != keys.distances.end() && found->second <= 1;
    }
    return direct;
}

SignedBlock assembled(const ProposedBlock& held, const Archive& archive) {
    return {archive.assemble(held.block), {held.decision}, held.approvals};
}

}  // namespace

VoteGossip::VoteGossip(const ParticipantState& self, Agenda& agenda, const CertifiedChain& chain,
                       const Voter& voter, Consensus& consensus, PeerViews& peers)
    : self_(self),
      agenda_(agenda),
      chain_(chain),
      voter_(voter),
      consensus_(consensus),
      peers_(peers) {}

void VoteGossip::charge_repeat(Turn& turn, Peer& peer, PeerView& view) const {
    if (++view.repeats > free_repeats * chain_.signers().size()) charge_useless_message(turn, peer);
}

// Votes beyond the next round are no merit, because one signer can make any number of them.
void VoteGossip::take(Turn& turn, Peer& peer, const RoundVotes& message) {
    using enum Consensus::Verdict;
    PeerView* const view = peers_.of_current(turn, peer);
    if (view == nullptr) return;
    const HeightRounds* const rounds = consensus_.rounds();
    if (rounds == nullptr || chain_.mode() != CertifiedChain::Mode::following)
        return charge_repeat(turn, peer, *view);
    agenda_.is_relay_due = true;
    bool has_helped = false;
    for (const Ballot& ballot : message.ballots) {
        const Consensus::Verdict verdict = consensus_.take_ballot(turn, ballot);
        if (verdict == invalid) return penalise(turn, peer, Misconduct::invalid_block);
        relays_[peer.id].note_received(ballot, rounds->tally());
        if (verdict != taken) continue;
        if (ballot.round <= rounds->round(voter_.position()) + 1)
            has_helped = true;
        else
            charge_repeat(turn, peer, *view);
    }
    // A block that was asked for counts although its proposer has since superseded her vote: the
    // peer sends it only once, and its quorum may still come.
    const auto is_wanted = [&](const Hash256& subject) {
        return rounds->wants(subject, voter_.position()) ||
               (rounds->held(subject) == nullptr && relays_[peer.id].was_asked(subject));
    };
    if (message.block && is_wanted(vote_message(message.block->certificate.decision))) {
        if (consensus_.take_proposed(turn, *message.block) != taken)
            return penalise(turn, peer, Misconduct::invalid_block);
        peer.block_at = turn.now;
        has_helped = true;
    }
    if (!has_helped) charge_repeat(turn, peer, *view);
}

void VoteGossip::take(Turn& turn, Peer& peer, const GetProposedBlock& request) {
    PeerView* const view = peers_.of_current(turn, peer);
    if (view == nullptr) return;
    const HeightRounds* const rounds = consensus_.rounds();
    const ProposedBlock* const held = rounds != nullptr ? rounds->held(request.subject) : nullptr;
    if (held == nullptr || !relays_[peer.id].note_served(request.subject))
        return charge_repeat(turn, peer, *view);
    turn.send(peer, SigningMessage{RoundVotes{{}, assembled(*held, self_.archive)}});
}

void VoteGossip::on_timer(const Timer& timer) {
    if (flush_alarm_.rings(timer)) agenda_.is_relay_due = agenda_.is_flush_due = true;
}

void VoteGossip::begin_height() {
    relays_.clear();
    flush_alarm_.cancel();
    for (auto& [id, view] : peers_.all()) view.repeats = 0;
}

void VoteGossip::relay(Turn& turn) {
    const HeightRounds* const rounds = consensus_.rounds();
    if (rounds == nullptr || !agenda_.is_relay_due ||
        chain_.mode() != CertifiedChain::Mode::following)
        return;
    std::erase_if(relays_, [&](const auto& each) { return !peers_.all().contains(each.first); });
    const BlockName tip = chain_.tip();
    const auto own = voter_.position();
    for (const auto& [id, view] : peers_.all()) {
        const Peer& peer = *self_.peers.find(id);
        const std::optional<Certificate>& shown = view.status.tip;
        if (!peers_.is_current(peer) ||
            (shown ? shown->decision.block != tip : tip.height != Height{0}))
            continue;
        VoteRelay& relay = relays_[id];
        VoteRelay::Due due =
            relay.take_due(*rounds, own, direct_signers(view.keys, chain_.signers()));
        send_votes(turn, peer, std::move(due.ballots));
        if (due.has_withheld && agenda_.is_flush_due)
            send_votes(turn, peer, relay.flush(*rounds).ballots);
        else if (due.has_withheld)
            flush_alarm_.set(turn, flush_interval);
    }
    std::set<Hash256> wanted;
    for (const auto& [topic, ballot] : rounds->tally().ballots()) {
        if (topic.phase != VotePhase::wish && rounds->wants(topic.subject, own))
            wanted.insert(topic.subject);
    }
    for (const Hash256& subject : wanted) fetch_proposed(turn, subject);
    agenda_.is_relay_due = agenda_.is_flush_due = false;
}

/// Sends ballots. The own proposal of the present round brings its block, which saves a request.
void VoteGossip::send_votes(Turn& turn, const Peer& peer, std::vector<Ballot> ballots) {
    const HeightRounds& rounds = *consensus_.rounds();
    const RoundNumber round = rounds.round(voter_.position());
    const std::size_t proposer = rounds.proposer(round);
    RoundVotes message;
    for (Ballot& ballot : ballots) {
        if (ballot.phase == VotePhase::prepare && ballot.round == round &&
            proposer == voter_.position() && ballot.votes.contains(proposer)) {
            const Hash256 subject = vote_message(ballot.decision);
            if (!agenda_.is_flush_due && !relays_[peer.id].holds(subject))
                message.block = assembled(*rounds.held(subject), self_.archive);
        }
        message.ballots.push_back(std::move(ballot));
        if (message.ballots.size() == ballots_max)
            turn.send(peer, SigningMessage{std::exchange(message, {})});
    }
    if (!message.ballots.empty()) turn.send(peer, SigningMessage{std::move(message)});
}

/// Asks one peer that holds a wanted block, and with each flush as many more as it has asked. Peers
/// that have sent a valid block last go first, so those that only repeat votes delay little.
void VoteGossip::fetch_proposed(Turn& turn, const Hash256& subject) {
    std::vector<const Peer*> holders;
    std::size_t asked = 0;
    for (const auto& [id, relay] : relays_) {
        if (relay.was_asked(subject)) ++asked;
        if (relay.may_be_asked(subject)) holders.push_back(self_.peers.find(id));
    }
    std::size_t count = agenda_.is_flush_due ? asked : 0;
    count = std::min(asked == 0 ? 1 : count, holders.size());
    std::ranges::stable_sort(holders, std::greater{}, &Peer::block_at);
    for (const Peer* const peer : std::span{holders}.first(count)) {
        relays_[peer->id].note_asked(subject);
        turn.send(*peer, SigningMessage{GetProposedBlock{subject}});
    }
    if (count < holders.size()) flush_alarm_.set(turn, flush_interval);
}

}  // namespace bezant
