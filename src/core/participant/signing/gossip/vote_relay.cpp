// SPDX-License-Identifier: Apache-2.0
#include "core/participant/signing/gossip/vote_relay.hpp"

#include <algorithm>
#include <utility>

namespace bezant {

void VoteRelay::note_received(const Ballot& ballot, const VoteTally& tally) {
    std::erase_if(known_, [&](const auto& each) { return tally.find(each.first) == nullptr; });
    const BallotTopic topic = ballot.topic();
    if (tally.find(topic) == nullptr) return;
    Known& known = known_[topic];
    for (const auto& [signer, vote] : ballot.votes) known.voters.set(signer);
    known.has_whole_quorum = known.has_whole_quorum || tally.is_quorum(ballot);
    known.was_received = true;
}

/// Takes the votes for which `is_due(topic, signer, is_known, is_quorum_missing)` holds.
VoteRelay::Due VoteRelay::take(const HeightRounds& rounds, const auto& is_due) {
    const VoteTally& tally = rounds.tally();
    std::erase_if(known_, [&](const auto& each) { return tally.find(each.first) == nullptr; });
    Due due;
    for (const auto& [topic, ballot] : tally.ballots()) {
        if (topic.phase != VotePhase::wish && rounds.held(topic.subject) == nullptr) continue;
        Known& known = known_[topic];
        const bool lacks_quorum = tally.is_quorum(ballot) && !known.has_whole_quorum;
        Ballot part{topic.phase, topic.round, ballot.decision};
        for (const auto& [signer, vote] : ballot.votes) {
            if (!is_due(topic, signer, known.voters.test(signer), lacks_quorum)) continue;
            part.votes.emplace(signer, vote);
            known.voters.set(signer);
        }
        known.has_whole_quorum = known.has_whole_quorum || tally.is_quorum(part);
        const bool lacks_votes = std::ranges::any_of(
            ballot.votes, [&](const auto& vote) { return !known.voters.test(vote.first); });
        if (!topic.is_heartbeat() && (lacks_votes || (lacks_quorum && !known.has_whole_quorum)))
            due.has_withheld = true;
        if (!part.votes.empty()) due.ballots.push_back(std::move(part));
    }
    return due;
}

VoteRelay::Due VoteRelay::take_due(const HeightRounds& rounds, std::optional<std::size_t> own,
                                   SignerSet direct) {
    const RoundNumber next_round = rounds.round(own) + 1;
    return take(rounds, [&](const BallotTopic& topic, std::size_t signer, bool is_known, bool) {
        return !is_known && (signer == own || (!direct.test(signer) && topic.round <= next_round));
    });
}

std::vector<Ballot> VoteRelay::take_heartbeats(const HeightRounds& rounds) {
    const auto is_due = [](const BallotTopic& topic, std::size_t, bool is_known, bool) {
        return topic.is_heartbeat() && !is_known;
    };
    return take(rounds, is_due).ballots;
}

VoteRelay::Due VoteRelay::flush(const HeightRounds& rounds) {
    return take(rounds,
                [](const BallotTopic& topic, std::size_t, bool is_known, bool lacks_quorum) {
                    return !topic.is_heartbeat() && (!is_known || lacks_quorum);
                });
}

bool VoteRelay::holds(const Hash256& subject) const {
    return std::ranges::any_of(known_, [&](const auto& each) {
        return each.first.subject == subject && each.second.was_received;
    });
}

bool VoteRelay::may_be_asked(const Hash256& subject) const {
    return holds(subject) && !was_asked(subject);
}

}  // namespace bezant
