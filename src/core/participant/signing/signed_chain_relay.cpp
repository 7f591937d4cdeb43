// SPDX-License-Identifier: Apache-2.0
// How the votes and proposed blocks of rounds travel. A signer sends her vote to each peer once.
// Other nodes pass it on at once only to peers that are not connected to her, and to all others if
// the height lasts. Only peers with the same tip get votes, so none is lost for coming too early.
#include <algorithm>
#include <functional>

#include "core/participant/participant_state.hpp"
#include "core/participant/peers/conduct.hpp"
#include "core/participant/signing/signed_chain.hpp"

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

void SignedChain::charge_repeat(Turn& turn, Peer& peer, PeerView& view) const {
    if (++view.repeats > free_repeats * epochs_.current().signers.size())
        charge_useless_message(turn, peer);
}

/// Votes beyond the next round are no merit, because one signer can make any number of them.
void SignedChain::take(Turn& turn, Peer& peer, const RoundVotes& message) {
    PeerView* const view = view_of_current(turn, peer);
    if (view == nullptr) return;
    auto* const choice = std::get_if<RoundsChoice>(&choice_);
    if (choice == nullptr || course() != Course::follows) return charge_repeat(turn, peer, *view);
    HeightRounds& rounds = choice->rounds;
    agenda_.is_relay_due = true;
    bool has_helped = false;
    for (const Ballot& ballot : message.ballots) {
        const Verdict verdict = take_ballot(turn, rounds, ballot);
        if (verdict == Verdict::invalid) return penalise(turn, peer, Misconduct::invalid_block);
        choice->peers[peer.id].note_received(ballot, rounds.tally());
        if (verdict != Verdict::taken) continue;
        if (ballot.round <= rounds.round(position()) + 1)
            has_helped = true;
        else
            charge_repeat(turn, peer, *view);
    }
    // A block that was asked for counts although its proposer has since superseded her vote: the
    // peer sends it only once, and its quorum may still come.
    const auto is_wanted = [&](const Hash256& subject) {
        return rounds.wants(subject, position()) ||
               (rounds.held(subject) == nullptr && choice->peers[peer.id].was_asked(subject));
    };
    if (message.block && is_wanted(vote_message(message.block->certificate.decision))) {
        if (take_proposed(turn, rounds, *message.block) != Verdict::taken)
            return penalise(turn, peer, Misconduct::invalid_block);
        peer.block_at = turn.now;
        has_helped = true;
    }
    if (!has_helped) charge_repeat(turn, peer, *view);
}

/// Sends a held block, once. A request that comes after the height has ended gets no answer; the
/// peer then fetches the certified block.
void SignedChain::take(Turn& turn, Peer& peer, const GetProposedBlock& request) {
    PeerView* const view = view_of_current(turn, peer);
    if (view == nullptr) return;
    auto* const choice = std::get_if<RoundsChoice>(&choice_);
    const ProposedBlock* const held =
        choice != nullptr ? choice->rounds.held(request.subject) : nullptr;
    if (held == nullptr || !choice->peers[peer.id].note_served(request.subject))
        return charge_repeat(turn, peer, *view);
    turn.send(peer, SigningMessage{RoundVotes{{}, assembled(*held, self_.archive)}});
}

/// Sends each peer the votes that are due, and asks for the blocks that votes have named.
void SignedChain::relay_votes(Turn& turn, RoundsChoice& choice) {
    if (!agenda_.is_relay_due || course() != Course::follows) return;
    std::erase_if(choice.peers, [&](const auto& each) { return !peers_.contains(each.first); });
    for (const auto& [id, view] : peers_) {
        const Peer& peer = *self_.peers.find(id);
        const std::optional<Certificate>& shown = view.status.tip;
        if (!is_current(peer) ||
            (shown ? shown->decision.block != tip() : tip().height != Height{0}))
            continue;
        VoteRelay& relay = choice.peers[id];
        VoteRelay::Due due = relay.take_due(choice.rounds, position(),
                                            direct_signers(view.keys, epochs_.current().signers));
        send_votes(turn, peer, choice, std::move(due.ballots));
        if (due.has_withheld && agenda_.is_flush_due)
            send_votes(turn, peer, choice, relay.flush(choice.rounds).ballots);
        else if (due.has_withheld)
            flush_alarm_.set(turn, flush_interval);
    }
    std::set<Hash256> wanted;
    for (const auto& [topic, ballot] : choice.rounds.tally().ballots()) {
        if (topic.phase != VotePhase::wish && choice.rounds.wants(topic.subject, position()))
            wanted.insert(topic.subject);
    }
    for (const Hash256& subject : wanted) fetch_proposed(turn, choice, subject);
    agenda_.is_relay_due = agenda_.is_flush_due = false;
}

/// Sends ballots. The own proposal of the present round brings its block, which saves a request.
void SignedChain::send_votes(Turn& turn, const Peer& peer, RoundsChoice& choice,
                             std::vector<Ballot> ballots) {
    const HeightRounds& rounds = choice.rounds;
    const RoundNumber round = rounds.round(position());
    RoundVotes message;
    for (Ballot& ballot : ballots) {
        if (ballot.phase == VotePhase::prepare && ballot.round == round &&
            rounds.proposer(round) == position() && ballot.votes.contains(rounds.proposer(round))) {
            const Hash256 subject = vote_message(ballot.decision);
            if (!agenda_.is_flush_due && !choice.peers[peer.id].holds(subject))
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
void SignedChain::fetch_proposed(Turn& turn, RoundsChoice& choice, const Hash256& subject) {
    std::vector<const Peer*> holders;
    std::size_t asked = 0;
    for (const auto& [id, relay] : choice.peers) {
        if (relay.was_asked(subject)) ++asked;
        if (relay.may_be_asked(subject)) holders.push_back(self_.peers.find(id));
    }
    std::size_t count = agenda_.is_flush_due ? asked : 0;
    count = std::min(asked == 0 ? 1 : count, holders.size());
    std::ranges::stable_sort(holders, std::greater{}, &Peer::block_at);
    for (const Peer* const peer : std::span{holders}.first(count)) {
        choice.peers[peer->id].note_asked(subject);
        turn.send(*peer, SigningMessage{GetProposedBlock{subject}});
    }
    if (count < holders.size()) flush_alarm_.set(turn, flush_interval);
}

}  // namespace bezant
