// SPDX-License-Identifier: Apache-2.0
// When a key may sign after a start. A signer cannot tell whether it was put back from a backup, so
// every start is the same: it first hears a peer, then gives all others `listening_time` to
// connect. By then it has seen any later certificate that a node has which can reach it, and that
// stops its votes. Only the operator ends the wait for a peer, by `resume` or `force`.
#include <algorithm>

#include "core/participant/participant_state.hpp"
#include "core/participant/signing/recovery/recovery.hpp"

namespace bezant {

void Recovery::await(AwaitedPeer peer) {
    if (!awaited_peer_) voter_.set_wait(StartWait::awaits_peer);
    if (awaited_peer_ != AwaitedPeer::nobody) awaited_peer_ = peer;
}

// What a peer has shown meanwhile may need the operator.
void Recovery::end_listening() {
    if (voter_.wait() == StartWait::listens)
        voter_.set_wait(other_epochs_.empty() ? StartWait::over : StartWait::awaits_peer);
}

void Recovery::advance_start(Turn& turn) {
    if (start() != StartWait::over && !has_declined_) note_other_epochs();
    if (voter_.wait() == StartWait::awaits_peer && has_met_awaited_peer() &&
        other_epochs_.empty()) {
        voter_.set_wait(StartWait::listens);
        turn.effects.set_timer({.kind = TimerKind::listen, .peer = {}}, turn.now + listening_time);
    }
    // A stranger that comes during the wait must not end the next one.
    if (voter_.wait() != StartWait::awaits_peer && (awaited_peer_ || voter_.signs_alone()))
        remember_peers(turn);
}

StartWait Recovery::start() const { return voter_.position() ? voter_.wait() : StartWait::over; }

bool Recovery::awaits_operator() const {
    return start() != StartWait::over && !other_epochs_.empty();
}

/// One of several signers can sign nothing without peers, so any will do. A lone one needs a peer
/// that may have its blocks, and not just a new node.
bool Recovery::has_met_awaited_peer() const {
    if (!voter_.signs_alone() || awaited_peer_ == AwaitedPeer::any) return peers_.has_heard_any();
    if (awaited_peer_ == AwaitedPeer::nobody) return true;
    if (awaited_peer_ == AwaitedPeer::known && notes_.peers.empty())
        return peers_.has_heard_any() || has_kept_notes_ || self_.addresses.size() == 0;
    return std::ranges::any_of(peers_.all(), [this](const auto& each) {
        return peers_.is_named(each.first) ||
               notes_.peers.contains(self_.peers.find(each.first)->identity);
    });
}

/// Notes the forced epochs that peers follow, and that the operator has neither accepted nor
/// declined. The club may have replaced this key while it was away, or after its backup was made.
void Recovery::note_other_epochs() {
    constexpr std::size_t epochs_max = 16;
    for (const auto& [id, view] : peers_.all()) {
        for (std::size_t i = 0; i < view.epochs.size() && other_epochs_.size() < epochs_max; ++i) {
            const EpochId& epoch = view.epochs[i];
            if (!view.status.handovers.value()[i].decision.is_forced() ||
                chain_.accepted_epochs().find(epoch) != nullptr)
                continue;
            if (!voter_.last_seal(epoch)) other_epochs_.insert(epoch);
            break;
        }
    }
}

/// Adds new peers to the notes, as far as these have room.
void Recovery::remember_peers(Turn& turn) {
    const std::size_t before = notes_.peers.size();
    for (auto& [id, view] : peers_.all()) {
        if (!std::exchange(view.is_noted, true) && notes_.peers.size() < SignerNotes::peers_max)
            notes_.peers.insert(self_.peers.find(id)->identity);
    }
    if (notes_.peers.size() != before) keep_notes(turn);
}

/// The operator says that the awaited peers are gone, so later starts do not wait for them either.
void Recovery::stop_awaiting(Turn& turn) {
    if (voter_.wait() != StartWait::awaits_peer || !voter_.signs_alone() || has_met_awaited_peer())
        return;
    awaited_peer_ = AwaitedPeer::nobody;
    notes_.peers.clear();
    keep_notes(turn);
}

void Recovery::load_notes(SignerNotes stored) {
    notes_ = std::move(stored);
    has_kept_notes_ = true;
}

void Recovery::note_approval(Turn& turn, const SignerChange& change) {
    if (notes_.add(change)) keep_notes(turn);
}

/// Stores a block that perhaps no other node has in the notes.
void Recovery::note_block(Turn& turn, const SignedBlock& block) {
    if (notes_.add(block)) keep_notes(turn);
}

void Recovery::keep_notes(Turn& turn) {
    has_kept_notes_ = true;
    turn.effects.keep({SigningInput::Kind::notes, file_with(notes_)});
}

}  // namespace bezant
