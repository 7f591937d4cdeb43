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
/// A height is late after so many flushes, which last as long as its first round.
constexpr std::size_t flushes_until_late = 4;
/// If a round times out without a prepare quorum, a peer may have claimed a route and dropped the
/// votes. All peers then get those of so many further heights, too.
constexpr std::size_t heights_of_distrust = 16;

SignedBlock assembled(const ProposedBlock& held, const Archive& archive) {
    return {archive.assemble(held.block), {held.decision}, held.approvals};
}

}  // namespace

VoteRoutes::VoteRoutes(const PeerViews& peers, const Signers& signers,
                       std::optional<std::size_t> own) {
    struct Hop {
        std::uint8_t distance = UINT8_MAX;
        PeerId peer;
    };
    std::vector<Hop> nearest(signers.size());
    for (const auto& [id, view] : peers.all()) {
        SignerSet direct;
        bool takes_part = false;
        for (std::size_t i = 0; i < signers.size(); ++i) {
            const auto found = view.keys.distances.find(signers[i]);
            if (found == view.keys.distances.end()) continue;
            const std::uint8_t distance = found->second;
            direct[i] = distance <= 1;
            takes_part = takes_part || distance == 0;
            if (distance < nearest[i].distance && !view.is_quiet()) nearest[i] = {distance, id};
        }
        if (takes_part) recipients.emplace(id, direct);
    }
    // A follower gets all votes from this node, because its other peers may choose other routes.
    for (std::size_t i = 0; i < signers.size(); ++i) {
        if (i == own) continue;
        if (nearest[i].distance == UINT8_MAX)
            reaches_all = false;
        else
            recipients.try_emplace(nearest[i].peer);
    }
}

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
    PeerView* const view = peers_.of_sender(turn, peer);
    if (view == nullptr) return;
    const HeightRounds* const rounds = consensus_.rounds();
    if (rounds == nullptr || chain_.mode() != CertifiedChain::Mode::following)
        return charge_repeat(turn, peer, *view);
    bool has_helped = false;
    for (const Ballot& ballot : message.ballots) {
        const Consensus::Verdict verdict = consensus_.take_ballot(turn, ballot);
        if (verdict == invalid) return penalise(turn, peer, Misconduct::invalid_block);
        relays_[peer.id].note_received(ballot, rounds->tally());
        // A repeated vote makes nothing due, unless it shows who has a missing block.
        if (verdict == taken || (ballot.phase != VotePhase::wish &&
                                 rounds->held(vote_message(ballot.decision)) == nullptr))
            agenda_.is_relay_due = true;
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
        has_helped = agenda_.is_relay_due = true;
    }
    if (!has_helped) charge_repeat(turn, peer, *view);
}

void VoteGossip::take(Turn& turn, Peer& peer, const GetProposedBlock& request) {
    PeerView* const view = peers_.of_sender(turn, peer);
    if (view == nullptr) return;
    const HeightRounds* const rounds = consensus_.rounds();
    const ProposedBlock* const held = rounds != nullptr ? rounds->held(request.subject) : nullptr;
    if (held == nullptr || !relays_[peer.id].note_served(request.subject))
        return charge_repeat(turn, peer, *view);
    turn.send(peer, SigningMessage{RoundVotes{{}, assembled(*held, self_.archive)}});
}

void VoteGossip::on_timer(const Timer& timer) {
    if (!flush_alarm_.rings(timer)) return;
    agenda_.is_relay_due = agenda_.is_flush_due = true;
    ++flushes_;
}

void VoteGossip::begin_height() {
    relays_.clear();
    flush_alarm_.cancel();
    flushes_ = 0;
    if (distrusted_heights_ > 0) --distrusted_heights_;
    for (auto& [id, view] : peers_.all()) view.repeats = 0;
}

/// Whether a height is under way in which something is amiss: it is late, a signer is silent, or
/// the routes are not enough. Followers then carry the votes, and see for whom the chain waits.
bool VoteGossip::is_amiss(const HeightRounds& rounds, const VoteRoutes& routes) const {
    if (!rounds.has_begun()) return false;
    for (std::size_t signer = 0; signer < chain_.signers().size(); ++signer)
        if (rounds.silence_of(signer) > 0) return true;
    const bool is_late =
        flushes_ >= flushes_until_late ||
        (rounds.tally().wished_by(1) > 0 && rounds.highest_quorum(VotePhase::prepare) == nullptr);
    return is_late || distrusted_heights_ > 0 || !routes.reaches_all;
}

void VoteGossip::relay(Turn& turn) {
    const HeightRounds* const rounds = consensus_.rounds();
    if (rounds == nullptr || !agenda_.is_relay_due || rounds->tally().ballots().empty() ||
        chain_.mode() != CertifiedChain::Mode::following)
        return;
    std::erase_if(relays_, [&](const auto& each) { return !peers_.all().contains(each.first); });
    const BlockName tip = chain_.tip();
    const auto own = voter_.position();
    const VoteRoutes& routes = routes_ ? *routes_ : routes_.emplace(peers_, chain_.signers(), own);
    if (consensus_.has_timed_out() && rounds->highest_quorum(VotePhase::prepare) == nullptr)
        distrusted_heights_ = 1 + heights_of_distrust;
    const bool is_for_all = is_amiss(*rounds, routes);
    // Followers then see who has missed the last height, and who is back.
    const bool sends_heartbeats = rounds->was_missed() && tip.height > Height{0};
    for (const auto& [id, view] : peers_.all()) {
        const Peer& peer = *self_.peers.find(id);
        const std::optional<Certificate>& shown = view.status.tip;
        if (shown ? shown->decision.block != tip : tip.height != Height{0}) continue;
        if (const auto route = routes.recipients.find(id); route != routes.recipients.end()) {
            relay_to(turn, peer, route->second);
        } else if (is_for_all) {
            relay_to(turn, peer, {});
        } else {
            if (sends_heartbeats) send_votes(turn, peer, relays_[id].take_heartbeats(*rounds));
            if (rounds->has_begun()) flush_alarm_.set(turn, flush_interval);
        }
    }
    std::set<Hash256> wanted;
    for (const auto& [topic, ballot] : rounds->tally().ballots()) {
        if (topic.phase != VotePhase::wish && rounds->wants(topic.subject, own))
            wanted.insert(topic.subject);
    }
    for (const Hash256& subject : wanted) fetch_proposed(turn, subject);
    agenda_.is_relay_due = agenda_.is_flush_due = false;
}

/// Sends a peer the votes that it lacks. Those of the `direct` signers wait for a flush.
void VoteGossip::relay_to(Turn& turn, const Peer& peer, SignerSet direct) {
    const HeightRounds& rounds = *consensus_.rounds();
    VoteRelay& relay = relays_[peer.id];
    VoteRelay::Due due = relay.take_due(rounds, voter_.position(), direct);
    send_votes(turn, peer, std::move(due.ballots));
    if (due.has_withheld && agenda_.is_flush_due)
        send_votes(turn, peer, relay.flush(rounds).ballots);
    else if (due.has_withheld)
        flush_alarm_.set(turn, flush_interval);
}

/// Sends ballots. The own proposal of the present round brings its block, which saves a request,
/// unless a quorum has that block already.
void VoteGossip::send_votes(Turn& turn, const Peer& peer, std::vector<Ballot> ballots) {
    if (ballots.empty()) return;
    const HeightRounds& rounds = *consensus_.rounds();
    const auto own = voter_.position();
    RoundVotes message;
    for (Ballot& ballot : ballots) {
        if (ballot.phase == VotePhase::prepare && own == rounds.proposer(ballot.round) &&
            ballot.votes.contains(*own) && ballot.round == rounds.round(own)) {
            const Hash256 subject = vote_message(ballot.decision);
            if (!agenda_.is_flush_due && !relays_[peer.id].holds(subject) &&
                !rounds.tally().has_quorum_since({VotePhase::prepare, 0, subject}))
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
