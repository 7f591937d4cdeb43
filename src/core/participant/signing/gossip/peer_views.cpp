// SPDX-License-Identifier: Apache-2.0
#include "core/participant/signing/gossip/peer_views.hpp"

#include <algorithm>

#include "core/participant/participant_state.hpp"
#include "core/participant/peers/conduct.hpp"

namespace bezant {

PeerView* PeerViews::of_sender(Turn& turn, Peer& peer) {
    const auto view = views_.find(peer.id);
    if (view != views_.end()) return &view->second;
    penalise(turn, peer, Misconduct::malformed_message);
    return nullptr;
}

bool PeerViews::forget_gone() {
    return 0 < std::erase_if(views_, [&](const auto& each) {
               const Peer* const peer = self_.peers.find(each.first);
               return peer == nullptr || peer->dropped;
           });
}

bool PeerViews::is_named(PeerId peer) const {
    const Peer* const found = self_.peers.find(peer);
    return found != nullptr && found->purpose == ConnectionPurpose::ordered;
}

Height PeerViews::greatest_height() const {
    Height highest;
    for (const auto& [id, view] : views_) highest = std::max(highest, view.claimed_height());
    return highest;
}

std::optional<std::size_t> PeerViews::first_unaccepted(const PeerView& view) const {
    for (std::size_t i = 0; i < view.epochs.size(); ++i) {
        if (view.status.handovers.value()[i].decision.is_forced() &&
            chain_.accepted_epochs().find(view.epochs[i]) == nullptr)
            return i;
    }
    return std::nullopt;
}

EpochId PeerViews::epoch_of(const PeerView& view) const {
    return view.epochs.empty() ? chain_.epochs().at(Height{1}).id : view.epochs.back();
}

bool PeerViews::follow(const EpochId& epoch) const {
    return std::ranges::any_of(views_, [&](const auto& each) {
        return std::ranges::count(each.second.epochs, epoch) > 0;
    });
}

std::optional<Epochs> PeerViews::epochs_up_to(std::string_view name) const {
    const Epochs& own = chain_.epochs();
    if (own.named(name) != nullptr) return own;
    for (const auto& [id, view] : views_) {
        for (std::size_t i = 0; i < view.epochs.size(); ++i) {
            if (epoch_name(view.epochs[i]) != name) continue;
            if (auto found = own.replaced_by(std::span{view.status.handovers.value()}.first(i + 1)))
                return found;
        }
    }
    return std::nullopt;
}

bool PeerViews::have_settled(const Equivocation& conflict) const {
    const Epochs& own = chain_.epochs();
    return std::ranges::any_of(views_, [&](const auto& each) {
        const PeerView& view = each.second;
        if (view.epochs.empty() || first_unaccepted(view) ||
            own.find(view.epochs.back()) != nullptr)
            return false;
        if (!view.checked_epochs)
            view.checked_epochs = own.replaced_by(view.status.handovers.value()).value_or(own);
        return !view.checked_epochs->is_stopped_by(conflict);
    });
}

}  // namespace bezant
