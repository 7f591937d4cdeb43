// SPDX-License-Identifier: Apache-2.0
#include "core/rules/epochs.hpp"

#include <algorithm>
#include <ranges>

namespace bezant {

bool contradict(const Decision& one, const Decision& other) {
    return one.epoch == other.epoch && one.block.height == other.block.height && one != other &&
           !one.is_forced() && !other.is_forced();
}

Epochs::Epochs(const Parameters& parameters)
    : epochs_{{EpochId{parameters.genesis_hash.bytes}, parameters.signers, Height{1}}} {}

std::optional<Epochs> Epochs::replaced_by(std::span<const Certificate> handovers) const {
    const auto [own, given] = std::ranges::mismatch(handovers_, handovers, {},
                                                    &Certificate::decision, &Certificate::decision);
    Epochs result = *this;
    if (own != handovers_.end()) result.cut_at(Height{own->decision.block.height.value - 1});
    for (const Certificate& each : std::span{given, handovers.end()}) {
        if (!each.decision.is_handover() || !result.may_decide(each.decision) ||
            !result.certifies(each))
            return std::nullopt;
        result.add(each);
    }
    return result;
}

const Epoch& Epochs::at(Height height) const {
    return *std::prev(std::ranges::upper_bound(epochs_, height, {}, &Epoch::first));
}

const Epoch* Epochs::find(const EpochId& id) const {
    const auto found = std::ranges::find(epochs_, id, &Epoch::id);
    return found == epochs_.end() ? nullptr : &*found;
}

const Epoch* Epochs::named(std::string_view name) const {
    const auto found = std::ranges::find_if(
        epochs_, [&](const Epoch& each) { return epoch_name(each.id) == name; });
    return found == epochs_.end() ? nullptr : &*found;
}

bool Epochs::is_forced_from(Height height) const {
    return std::ranges::any_of(handovers_, [&](const Certificate& each) {
        return each.decision.is_forced() && each.decision.block.height >= height;
    });
}

const Certificate* Epochs::last_forced() const {
    for (const Certificate& each : std::views::reverse(handovers_))
        if (each.decision.is_forced()) return &each;
    return nullptr;
}

std::span<const PublicKey> Epochs::list_for(const Decision& decision) const {
    const Epoch* const epoch = find(decision.epoch);
    if (epoch == nullptr) return {};
    return decision.is_forced() ? std::span{decision.next}.first(1) : std::span{epoch->signers};
}

bool Epochs::has_quorum(const Certificate& certificate) const {
    const auto list = list_for(certificate.decision);
    return !list.empty() && certificate.votes.size() >= quorum_of(list.size());
}

bool Epochs::has_valid_signatures(const Certificate& certificate,
                                  SignatureVerifier& verifier) const {
    const auto list = list_for(certificate.decision);
    const Hash256 message = vote_message(certificate.decision);
    return std::ranges::all_of(certificate.votes, [&](const auto& vote) {
        return vote.first < list.size() &&
               verifier.is_valid(list[vote.first], message, vote.second);
    });
}

Signers Epochs::voters_of(const Certificate& certificate) const {
    const auto list = list_for(certificate.decision);
    Signers voters;
    for (const auto& [position, vote] : certificate.votes)
        if (position < list.size()) voters.push_back(list[position]);
    return voters;
}

bool Epochs::may_decide(const Decision& decision) const {
    return decision.epoch == current().id && decision.block.height >= current().first &&
           (!decision.is_handover() || handovers_.size() < handovers_max);
}

void Epochs::add(const Certificate& certificate) {
    const Decision& decision = certificate.decision;
    if (!decision.is_handover()) return;
    epochs_.push_back({epoch_after(decision), decision.next, next(decision.block.height)});
    handovers_.push_back(certificate);
}

void Epochs::cut_at(Height height) {
    while (current().first > next(height)) {
        epochs_.pop_back();
        handovers_.pop_back();
    }
}

bool Epochs::proves(const Equivocation& conflict) const {
    return contradict(conflict.one.decision, conflict.other.decision) && certifies(conflict.one) &&
           certifies(conflict.other);
}

Signers Epochs::culprits_of(const Equivocation& conflict) const {
    Signers keys = voters_of(conflict.one);
    const Signers others = voters_of(conflict.other);
    std::erase_if(keys, [&](const PublicKey& key) { return !position_in(others, key); });
    return keys;
}

bool Epochs::is_stopped_by(const Equivocation& conflict) const {
    const Epoch* const epoch = find(conflict.one.decision.epoch);
    if (epoch == nullptr || is_forced_from(epoch->first)) return false;
    Signers keys = culprits_of(conflict);
    std::erase_if(keys, [&](const PublicKey& key) { return !position_in(current().signers, key); });
    return keys.size() > dishonest_max(current().signers.size());
}

}  // namespace bezant
