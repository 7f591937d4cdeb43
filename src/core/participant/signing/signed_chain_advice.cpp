// SPDX-License-Identifier: Apache-2.0
// What the operator of a node on a signed network is told.
#include <algorithm>

#include "core/participant/participant_state.hpp"
#include "core/participant/signing/signed_chain.hpp"

namespace bezant {

bool SignedChain::signs_alone() const {
    return position() && epochs_.current().signers.size() == 1;
}

/// Whether the record shows blocks or a proposal that the node does not have.
bool SignedChain::is_behind_record() const {
    if (!record_) return false;
    const EpochId& epoch = epochs_.current().id;
    const auto voted = record_->rounds.find(epoch);
    if (voted != record_->rounds.end() && voted->second.height > next(tip().height)) return true;
    const auto last = record_->votes.find(epoch);
    if (last == record_->votes.end()) return false;
    const bool has_block =
        has_rounds() ? rounds()->held(last->second.message) != nullptr : open_proposal() != nullptr;
    return last->second.height > (has_block ? next(tip().height) : tip().height) &&
           (wait_.stage == Start::over || !has_own_child(last->second.height));
}

/// Whether the key has left the present epoch by a consent.
bool SignedChain::has_closed_epoch() const {
    return record_ && record_->is_closed(epochs_.current().id);
}

/// Whether votes that cannot be withdrawn are divided between two blocks.
bool SignedChain::is_split() const {
    return has_rounds() ? rounds()->is_split() : std::get<FixedChoice>(choice_).rival.has_value();
}

/// Whether the awaited keys that are not known to run are too many to do without.
bool SignedChain::lacks_running_signers() const {
    const std::size_t signers = epochs_.current().signers.size();
    const bool awaits_proposer = !has_rounds() && open_proposal() == nullptr;
    return absent_of(awaited()).size() > (awaits_proposer ? 0 : signers - quorum_of(signers));
}

/// Whether the operator has named this peer, so that it is no stranger.
bool SignedChain::is_named(PeerId peer) const {
    const Peer* const found = self_.peers.find(peer);
    return found != nullptr && found->purpose == ConnectionPurpose::ordered;
}

bool SignedChain::lacks_blocks() const {
    if (course() == Course::halted) return false;
    if (!has_heard_peer() && !signs_alone() && !self_.peers.greeted().empty()) return true;
    return rejoining_ || is_behind_record() || has_closed_epoch() ||
           (ahead_ && (!asked_ || ahead_->decision.block.height.value >
                                      tip().height.value + blocks_behind_max));
}

bool SignedChain::has_peer_with_other_signers() const {
    return std::ranges::any_of(
        peers_, [&](const auto& each) { return unaccepted_height(each.second).has_value(); });
}

bool SignedChain::is_followed(const EpochId& epoch) const {
    return std::ranges::any_of(peers_, [&](const auto& each) {
        return std::ranges::count(each.second.epochs, epoch) > 0;
    });
}

std::optional<EpochId> SignedChain::lost_epoch() const {
    if (rejoining_ || !has_closed_epoch()) return std::nullopt;
    std::optional<EpochId> found;
    for (const auto& [epoch, last] : record_.value().votes)
        if (!last.is_closed && epochs_.find(epoch) == nullptr && (!found || is_followed(epoch)))
            found = epoch;
    return found;
}

bool SignedChain::has_sealed_in_lost_epoch() const {
    return lost_epoch() && std::ranges::any_of(record_.value().votes, [this](const auto& each) {
               // A closed epoch may have been withdrawn long ago, so only its later blocks count.
               const auto& [epoch, last] = each;
               return epochs_.find(epoch) == nullptr &&
                      last.height > (last.is_closed ? tip().height : Height{});
           });
}

bool SignedChain::has_proof_of_later_blocks() const {
    if (has_sealed_in_lost_epoch()) return true;
    const std::vector<SignedBlock> kept = final_blocks_in_files();
    // A lone signer's own block is final, also where `force` must drop it.
    if (kept.empty()) return is_behind() || (signs_alone() && has_own_child(next(tip().height)));
    Decision last = kept.back().certificate.decision;
    if (last.is_handover()) last.epoch = epoch_after(last);
    return (ahead_ && ahead_->decision.block.height > last.block.height) ||
           record_.value().has_passed(last);
}

/// Whether a peer has reached, by ordinary handovers alone, a list that the conflict does not stop.
bool SignedChain::is_conflict_settled_elsewhere() const {
    return std::ranges::any_of(peers_, [this](const auto& each) {
        const PeerView& view = each.second;
        if (view.epochs.empty() || unaccepted_height(view) ||
            epochs_.find(view.epochs.back()) != nullptr)
            return false;
        if (!view.checked_epochs)
            view.checked_epochs =
                epochs_.replaced_by(view.status.handovers.value()).value_or(epochs_);
        return !view.checked_epochs->is_stopped_by(proof_.value().conflict);
    });
}

Hindrance SignedChain::hindrance(Time now) const {
    using enum Hindrance;
    if (course() == Course::halted)
        return is_conflict_settled_elsewhere() ? settled_conflict : conflict;
    const bool is_asking = asked_ || (!has_heard_peer() && !self_.peers.greeted().empty());
    if (lacks_blocks() && is_asking) return fetching;
    if (!rejoining_ && has_closed_epoch() && (has_peer_with_other_signers() || check_resume()))
        return lost_consent;
    // Without a peer of that epoch the operator cannot accept it, so she must be able to resume.
    if (start() != Start::over && !wait_.other_epochs.empty() &&
        (has_peer_with_other_signers() || check_resume()))
        return other_signers;
    if (lacks_blocks()) return lost_blocks;
    if (!signs_alone() && !has_heard_peer()) return no_peer;
    if (start() != Start::over) return wait_.stage == Start::listens ? listening : no_known_peer;
    if (position() && record_.value().doubt != VoteRecord::Doubt::none)
        return record_.value().doubt == VoteRecord::Doubt::was_missing ? no_record : unknown_vote;
    if (!is_late(now)) return none;
    if (is_split()) return split;
    return lacks_running_signers() ? absent_signers : stopped_signers;
}

SigningStop SignedChain::stop(Time now) const {
    using enum SigningStop;
    if (course() == Course::halted) return conflict;
    // Anybody can force a handover. So once the start is over, only a named peer's counts as a
    // stop.
    if (start() != Start::over && !wait_.other_epochs.empty()) return other_signers;
    for (const auto& [id, view] : peers_)
        if (is_named(id) && unaccepted_height(view)) return other_signers;
    if (lacks_blocks()) return missing_blocks;
    if (is_split() && is_late(now)) return split;
    if (position() && record_.value().doubt != VoteRecord::Doubt::none)
        return record_.value().doubt == VoteRecord::Doubt::was_missing ? no_record : unknown_vote;
    return is_late(now) ? waiting : none;
}

Signers SignedChain::awaited() const {
    const Signers& all = epochs_.current().signers;
    const HeightRounds* const present = rounds();
    const FixedChoice::Proposal* const open = open_proposal();
    const bool is_alone = position() && !has_heard_peer();
    if (present == nullptr && open == nullptr && !is_alone) return {all.front()};
    const Signers absent = absent_of(all);
    const auto is_awaited = [&](std::size_t signer) {
        if (present == nullptr)
            return open != nullptr ? !open->votes.votes.contains(signer) : signer != position();
        // A key that has voted in this round and then stopped is needed for the next phase.
        return (position_in(absent, all[signer]) && !present->is_decided()) ||
               present->awaits(signer, present->round(position()));
    };
    Signers keys;
    for (std::size_t i = 0; i < all.size(); ++i)
        if (is_awaited(i)) keys.push_back(all[i]);
    return keys.empty() ? all : keys;
}

}  // namespace bezant
