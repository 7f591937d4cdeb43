// SPDX-License-Identifier: Apache-2.0
// When a key may sign after a start. A signer cannot tell whether it was put back from a backup, so
// every start is the same: it first hears a peer, then gives all others `listening_time` to
// connect. By then it has seen any later certificate that a node has which can reach it, and that
// stops its votes (`ahead_`). Only the operator ends the wait for a peer, by `resume` or `force`.
#include <algorithm>

#include "core/participant/participant_state.hpp"
#include "core/participant/signing/signed_chain.hpp"
#include "core/participant/turn.hpp"

namespace bezant {

void SignedChain::advance_start(Turn& turn) {
    if (start() != Start::over && !has_declined_) note_other_epochs();
    if (start_ == Start::awaits_peer && has_met_awaited_peer() && other_epochs_.empty()) {
        start_ = Start::listens;
        turn.effects.set_timer({.kind = TimerKind::listen, .peer = {}}, turn.now + listening_time);
    }
    // A stranger that comes during the wait must not end the next one.
    if (start_ != Start::awaits_peer && (awaited_peer_ || signs_alone())) remember_peers(turn);
}

/// One of several signers can sign nothing without peers, so any will do. A lone one needs a peer
/// that may have its blocks, and not just a new node.
bool SignedChain::has_met_awaited_peer() const {
    if (!signs_alone() || awaited_peer_ == AwaitedPeer::any) return has_heard_peer();
    if (awaited_peer_ == AwaitedPeer::nobody) return true;
    if (awaited_peer_ == AwaitedPeer::known && notes_.peers.empty())
        return has_heard_peer() || has_kept_notes_ || self_.addresses.size() == 0;
    return std::ranges::any_of(peers_, [this](const auto& each) {
        return is_named(each.first) ||
               notes_.peers.contains(self_.peers.find(each.first)->identity);
    });
}

/// Notes the forced epochs that peers follow, and that the operator has neither accepted nor
/// declined. The club may have replaced this key while it was away, or after its backup was made.
void SignedChain::note_other_epochs() {
    constexpr std::size_t epochs_max = 16;
    for (const auto& [id, view] : peers_) {
        for (std::size_t i = 0; i < view.epochs.size() && other_epochs_.size() < epochs_max; ++i) {
            const EpochId& epoch = view.epochs[i];
            if (!view.status.handovers.value()[i].decision.is_forced() ||
                (accepted_ ? *accepted_ : epochs_).find(epoch) != nullptr)
                continue;
            if (!record_.value().votes.contains(epoch)) other_epochs_.insert(epoch);
            break;
        }
    }
}

void SignedChain::remember_peers(Turn& turn) {
    const std::size_t before = notes_.peers.size();
    for (auto& [id, view] : peers_) {
        if (!std::exchange(view.is_noted, true) && notes_.peers.size() < SignerNotes::peers_max)
            notes_.peers.insert(self_.peers.find(id)->identity);
    }
    if (notes_.peers.size() != before) keep_notes(turn);
}

/// The operator says that the awaited peers are gone, so later starts do not wait for them either.
void SignedChain::stop_awaiting(Turn& turn) {
    if (start_ != Start::awaits_peer || !signs_alone() || has_met_awaited_peer()) return;
    awaited_peer_ = AwaitedPeer::nobody;
    notes_.peers.clear();
    keep_notes(turn);
}

void SignedChain::keep_notes(Turn& turn) {
    has_kept_notes_ = true;
    turn.effects.keep({SigningInput::Kind::notes, file_with(notes_)});
}

}  // namespace bezant
