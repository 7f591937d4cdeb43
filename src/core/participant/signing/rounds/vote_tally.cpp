// SPDX-License-Identifier: Apache-2.0
#include "core/participant/signing/rounds/vote_tally.hpp"

#include <algorithm>
#include <functional>

namespace bezant {

Ballot VoteTally::news_in(Ballot ballot, std::optional<std::size_t> own) const {
    std::size_t held = 0;
    if (const Ballot* const known = find(ballot.topic())) {
        held = known->votes.size();
        for (const auto& [signer, vote] : known->votes) ballot.votes.erase(signer);
    }
    if (ballot.phase != VotePhase::wish && held + ballot.votes.size() >= quorum_of(signers_))
        return ballot;
    std::erase_if(ballot.votes, [&](const auto& vote) {
        const Ballot* const last = highest(ballot.phase, vote.first);
        return last != nullptr &&
               (vote.first == own ? ballot.round < last->round : ballot.round <= last->round);
    });
    return ballot;
}

void VoteTally::add(const Ballot& news) {
    for (auto& [topic, ballot] : ballots_) {
        if (topic.phase != news.phase || topic.round >= news.round || is_quorum(ballot)) continue;
        for (const auto& [signer, vote] : news.votes) ballot.votes.erase(signer);
    }
    ballots_.try_emplace(news.topic(), news)
        .first->second.votes.insert(news.votes.begin(), news.votes.end());
    std::erase_if(ballots_, [](const auto& each) { return each.second.votes.empty(); });
}

const Ballot* VoteTally::find(const BallotTopic& topic) const {
    const auto found = ballots_.find(topic);
    return found == ballots_.end() ? nullptr : &found->second;
}

bool VoteTally::is_quorum(const Ballot& ballot) const {
    return ballot.phase != VotePhase::wish && ballot.votes.size() >= quorum_of(signers_);
}

bool VoteTally::has_quorum_since(const BallotTopic& first) const {
    return std::ranges::any_of(ballots_, [&](const auto& each) {
        const auto& [topic, ballot] = each;
        return topic.phase == first.phase && topic.subject == first.subject &&
               topic.round >= first.round && is_quorum(ballot);
    });
}

const Ballot* VoteTally::highest(VotePhase phase, std::size_t signer) const {
    const Ballot* found = nullptr;
    for (const auto& [topic, ballot] : ballots_)
        if (topic.phase == phase && ballot.votes.contains(signer)) found = &ballot;
    return found;
}

RoundNumber VoteTally::wished_by(std::size_t count) const {
    std::array<RoundNumber, signers_max> wishes{};
    for (const auto& [topic, ballot] : ballots_) {
        if (topic.phase != VotePhase::wish) break;
        for (const auto& [signer, vote] : ballot.votes) wishes.at(signer) = topic.round;
    }
    std::ranges::sort(wishes, std::greater{});
    return wishes.at(count - 1);
}

bool VoteTally::has_vote_from(VotePhase first, std::size_t signer) const {
    return std::ranges::any_of(ballots_, [&](const auto& each) {
        return each.first.phase >= first && each.second.votes.contains(signer);
    });
}

}  // namespace bezant
