// SPDX-License-Identifier: Apache-2.0
#include "core/participant/signing/rounds/height_rounds.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace bezant {

HeightRounds::HeightRounds(Decision undecided, std::size_t signers, std::optional<Silence> silence)
    : undecided_(std::move(undecided)), signers_(signers), tally_(signers) {
    silence_.fill(1);
    silence_ = silence.value_or(silence_);
}

void HeightRounds::hold(ProposedBlock block) {
    const Hash256 subject = vote_message(block.decision);
    blocks_[subject] = std::move(block);
}

const ProposedBlock* HeightRounds::held(const Hash256& subject) const {
    const auto found = blocks_.find(subject);
    return found == blocks_.end() ? nullptr : &found->second;
}

const ProposedBlock* HeightRounds::any_held() const {
    return blocks_.empty() ? nullptr : &blocks_.begin()->second;
}

bool HeightRounds::wants(const Hash256& subject, std::optional<std::size_t> own) const {
    return !blocks_.contains(subject) &&
           std::ranges::any_of(tally_.ballots(), [&](const auto& each) {
               const auto& [topic, ballot] = each;
               return topic.subject == subject &&
                      (tally_.is_quorum(ballot) ||
                       (topic.phase == VotePhase::prepare && topic.round <= round(own) + 1 &&
                        ballot.votes.contains(proposer(topic.round))));
           });
}

RoundNumber HeightRounds::round(std::optional<std::size_t> own) const {
    RoundNumber highest = tally_.wished_by(quorum_of(signers_));
    for (const auto& [topic, ballot] : tally_.ballots()) {
        const bool is_own = topic.phase != VotePhase::wish && own && ballot.votes.contains(*own);
        if (is_own || tally_.is_quorum(ballot)) highest = std::max(highest, topic.round);
    }
    return highest;
}

std::size_t HeightRounds::proposer(RoundNumber round) const {
    return (undecided_.block.height.value + round) % signers_;
}

const Ballot* HeightRounds::highest_quorum(VotePhase phase) const {
    const Ballot* found = nullptr;
    for (const auto& [topic, ballot] : tally_.ballots()) {
        if (topic.phase == phase && tally_.is_quorum(ballot) && blocks_.contains(topic.subject))
            found = &ballot;
    }
    return found;
}

bool HeightRounds::is_split() const {
    std::set<Hash256> subjects;
    for (const auto& [topic, ballot] : tally_.ballots()) {
        if (topic.phase == VotePhase::seal ||
            (topic.phase == VotePhase::commit && tally_.is_quorum(ballot)))
            subjects.insert(topic.subject);
    }
    return subjects.size() > 1;
}

bool HeightRounds::has_begun() const {
    return !tally_.ballots().empty() && !tally_.ballots().rbegin()->first.is_heartbeat();
}

bool HeightRounds::may_have_lock() const {
    return std::ranges::any_of(
        tally_.ballots(), [](const auto& each) { return each.first.phase == VotePhase::prepare; });
}

bool HeightRounds::has_voted_in(RoundNumber round, std::size_t signer) const {
    return std::ranges::any_of(std::array{VotePhase::prepare, VotePhase::commit},
                               [&](VotePhase phase) {
                                   const Ballot* const last = tally_.highest(phase, signer);
                                   return last != nullptr && last->round >= round;
                               });
}

/// The lock is the signer's highest commit. She prepares only a block that has had a prepare quorum
/// in that round or a later one; her locked block has. Once a quorum has committed a block, every
/// later prepare quorum needs one of its honest members, and so is for the same block.
bool HeightRounds::lock_allows(const Hash256& subject, std::size_t own) const {
    const Ballot* const lock = tally_.highest(VotePhase::commit, own);
    return lock == nullptr || tally_.has_quorum_since({VotePhase::prepare, lock->round, subject});
}

/// A signer prepares once in a round, so a round has a prepare quorum for at most one block.
std::optional<Ballot> HeightRounds::due_prepare(RoundNumber round, std::size_t own) const {
    if (has_voted_in(round, own)) return std::nullopt;
    for (const auto& [topic, ballot] : tally_.ballots()) {
        if (topic.phase == VotePhase::prepare && topic.round == round &&
            ballot.votes.contains(proposer(round)) && blocks_.contains(topic.subject) &&
            lock_allows(topic.subject, own))
            return Ballot{VotePhase::prepare, round, ballot.decision};
    }
    return std::nullopt;
}

std::optional<Ballot> HeightRounds::wish_for(RoundNumber round, std::size_t own) const {
    const Ballot* const last = tally_.highest(VotePhase::wish, own);
    if (round > round_max || (last != nullptr && last->round >= round)) return std::nullopt;
    return Ballot{VotePhase::wish, round, undecided_};
}

std::optional<Ballot> HeightRounds::due_vote(std::size_t own, bool has_work, SignerSet gone) const {
    if (const Ballot* const decided = highest_quorum(VotePhase::commit)) {
        if (tally_.highest(VotePhase::seal, own) != nullptr) return std::nullopt;
        return Ballot{VotePhase::seal, 0, decided->decision};
    }
    const RoundNumber now = round(own);
    // She commits only in her present round, and so never after a prepare in a later one.
    const Ballot* const prepared = highest_quorum(VotePhase::prepare);
    const Ballot* const lock = tally_.highest(VotePhase::commit, own);
    if (prepared != nullptr && prepared->round == now && (lock == nullptr || lock->round < now))
        return Ballot{VotePhase::commit, now, prepared->decision};
    if (auto prepare = due_prepare(now, own)) return prepare;
    // Once she has prepared, round 0 can end without its proposer, whereas the next one would wait
    // for locks. If a quorum needs all signers, no round ends without the one who has gone.
    const bool has_gone =
        now == 0 && gone[proposer(0)] && !has_voted_in(0, own) && signers_ > quorum_of(signers_);
    // Each later round asks for a longer silence, so that dishonest signers who keep a block from
    // the next proposers cannot have all honest ones skipped.
    const bool skips =
        has_work && proposer(now) != own && (has_gone || silence_of(proposer(now)) > now);
    // So many wishes include an honest one, and no quorum is left without them.
    const RoundNumber joined = tally_.wished_by(signers_ - quorum_of(signers_) + 1);
    return wish_for(std::max(joined, skips ? now + 1 : now), own);
}

bool HeightRounds::is_turn_of(std::size_t own) const {
    const RoundNumber now = round(own);
    return proposer(now) == own && !has_voted_in(now, own) && !is_decided();
}

std::optional<Ballot> HeightRounds::wish_to_leave(std::size_t own) const {
    return is_decided() ? std::nullopt : wish_for(round(own) + 1, own);
}

std::vector<Ballot> HeightRounds::to_keep(std::size_t own) const {
    std::vector<Ballot> kept;
    const auto keep = [&](const Ballot* ballot) {
        if (ballot != nullptr) kept.push_back(*ballot);
    };
    for (const auto& [topic, ballot] : tally_.ballots())
        if (topic.phase == VotePhase::wish) keep(&ballot);
    keep(tally_.highest(VotePhase::prepare, own));
    if (const Ballot* const lock = tally_.highest(VotePhase::commit, own)) {
        keep(tally_.find({VotePhase::prepare, lock->round, vote_message(lock->decision)}));
        keep(lock);
    }
    keep(highest_quorum(VotePhase::commit));
    return kept;
}

std::size_t HeightRounds::silence_of(std::size_t signer) const {
    return tally_.has_vote_from(VotePhase::wish, signer) ? 0 : silence_.at(signer);
}

HeightRounds::Silence HeightRounds::silence_after(const Certificate& certificate) const {
    Silence after{};
    // A node that has got no vote at all cannot tell a silent signer from a slow one.
    const std::size_t most = tally_.ballots().empty() ? 1 : signers_;
    for (std::size_t signer = 0; signer < signers_; ++signer) {
        if (!certificate.votes.contains(signer) &&
            !tally_.has_vote_from(VotePhase::prepare, signer))
            after.at(signer) = static_cast<std::uint8_t>(std::min(silence_of(signer) + 1, most));
    }
    return after;
}

bool HeightRounds::awaits(std::size_t signer, RoundNumber round) const {
    if (is_decided()) return tally_.highest(VotePhase::seal, signer) == nullptr;
    const Ballot* const wish = tally_.highest(VotePhase::wish, signer);
    return !has_voted_in(round, signer) && (wish == nullptr || wish->round <= round);
}

}  // namespace bezant
