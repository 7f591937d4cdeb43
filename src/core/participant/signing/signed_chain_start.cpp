// SPDX-License-Identifier: Apache-2.0
// When a key may sign after a start. A signer cannot tell whether it was put back from a backup, so
// every start is the same: it first hears a peer, then gives all others `listening_time` to
// connect. By then it has seen any later certificate that a node has which can reach it, and that
// stops its votes (`ahead_`). Only the operator ends the wait for a peer, by `resume` or `force`.
#include <algorithm>

#include "core/participant/participant_state.hpp"
#include "core/participant/signing/signed_chain.hpp"

namespace bezant {

/// Begins to listen once the awaited peer is there, and remembers peers for the next start.
void SignedChain::advance_start(Turn& turn) {
    if (start() != Start::over && !wait_.has_declined) note_other_epochs();
    if (wait_.stage == Start::awaits_peer && has_met_awaited_peer() && wait_.other_epochs.empty()) {
        wait_.stage = Start::listens;
        turn.effects.set_timer({.kind = TimerKind::listen, .peer = {}}, turn.now + listening_time);
    }
    // A stranger that comes during the wait must not end the next one.
    if (wait_.stage != Start::awaits_peer && (wait_.awaited_peer || signs_alone()))
        remember_peers(turn);
}

/// One of several signers can sign nothing without peers, so any will do. A lone one needs a peer
/// that may have its blocks, and not just a new node.
bool SignedChain::has_met_awaited_peer() const {
    if (!signs_alone() || wait_.awaited_peer == AwaitedPeer::any) return has_heard_peer();
    if (wait_.awaited_peer == AwaitedPeer::nobody) return true;
    if (wait_.awaited_peer == AwaitedPeer::known && notes_.peers.empty())
        return has_heard_peer() || wait_.has_kept_notes || self_.addresses.size() == 0;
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
        for (std::size_t i = 0; i < view.epochs.size() && wait_.other_epochs.size() < epochs_max;
             ++i) {
            const EpochId& epoch = view.epochs[i];
            if (!view.status.handovers.value()[i].decision.is_forced() ||
                (rejoining_ ? rejoining_->epochs : epochs_).find(epoch) != nullptr)
                continue;
            if (!record_.value().votes.contains(epoch)) wait_.other_epochs.insert(epoch);
            break;
        }
    }
}

/// Adds new peers to the notes, as far as these have room.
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
    if (wait_.stage != Start::awaits_peer || !signs_alone() || has_met_awaited_peer()) return;
    wait_.awaited_peer = AwaitedPeer::nobody;
    notes_.peers.clear();
    keep_notes(turn);
}

void SignedChain::keep_notes(Turn& turn) {
    wait_.has_kept_notes = true;
    turn.effects.keep({SigningInput::Kind::notes, file_with(notes_)});
}

}  // namespace bezant
