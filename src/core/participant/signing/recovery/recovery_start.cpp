// SPDX-License-Identifier: Apache-2.0
// When a key may sign after a start. The driver suspends a key whose files were restored, but it
// cannot tell an image of the disk. So every start is the same: the key first hears a peer, then
// gives all others `listening_time` to connect. By then it has seen any later certificate that a
// node has which can reach it, and that stops its votes. Only the operator ends the wait for a
// peer, by `resume` or `force`.
#include <algorithm>

#include "core/participant/participant_state.hpp"
#include "core/participant/signing/recovery/recovery.hpp"

namespace bezant {

void Recovery::await(AwaitedPeer peer) {
    if (!awaited_peer_) voter_.set_wait(StartWait::awaits_peer);
    if (awaited_peer_ != AwaitedPeer::nobody) awaited_peer_ = peer;
}

// What a peer has shown meanwhile may need the operator. A running quorum must be seen both before
// and after the listening, because the first reports of a peer may be those of an earlier run.
void Recovery::end_listening() {
    if (voter_.wait() != StartWait::listens) return;
    if (is_held()) return voter_.set_wait(StartWait::awaits_peer);
    voter_.set_wait(StartWait::over);
    other_epochs_.clear();
}

void Recovery::advance_start(Turn& turn) {
    if (start() != StartWait::over && !has_declined_) note_other_epochs();
    if (voter_.wait() == StartWait::awaits_peer && has_met_awaited_peer() && !is_held()) {
        voter_.set_wait(StartWait::listens);
        turn.effects.set_timer({.kind = TimerKind::listen, .peer = {}}, turn.now + listening_time);
    }
    // Notes without peers tell the next start that no other node has mattered.
    if (!has_kept_notes_ && voter_.key() && voter_.wait() != StartWait::awaits_peer &&
        (awaited_peer_ || voter_.signs_alone()))
        keep_notes(turn);
}

bool Recovery::is_held() const {
    return !other_epochs_.empty() && !disputes_.sees_running_quorum();
}

StartWait Recovery::start() const { return voter_.position() ? voter_.wait() : StartWait::over; }

bool Recovery::awaits_operator() const { return start() != StartWait::over && is_held(); }

/// One of several signers can sign nothing without peers, so any will do. A lone one needs a peer
/// that may have its blocks: a machine of the club that it has had, or one that its operator names.
/// A copy may be old, so it never takes the place of such a peer.
bool Recovery::has_met_awaited_peer() const {
    if (voter_.signs_alone() && copy_wait() == CopyWait::reading) return false;
    const bool awaits_copy = copy_wait() != CopyWait::over;
    if (!voter_.signs_alone() || (awaited_peer_ == AwaitedPeer::any && !awaits_copy))
        return peers_.has_heard_any();
    if (awaited_peer_ == AwaitedPeer::nobody) return true;
    const std::vector<MachineId> awaited = awaited_machines();
    if (awaited_peer_ == AwaitedPeer::known && awaited.empty() && !awaits_copy)
        return peers_.has_heard_any() || has_kept_notes_ || self_.addresses.size() == 0;
    return std::ranges::any_of(peers_.all(), [&](const auto& each) {
        return peers_.is_named(each.first) || std::ranges::count(awaited, each.second.id) > 0;
    });
}

bool Recovery::has_only_copy() const {
    const Height due = std::min(watched_tips_.front(), chain_.tip().height);
    return machines_.own() && voter_.signs_alone() &&
           std::ranges::none_of(peers_.all(), [&](const auto& each) {
               const PeerView& view = each.second;
               return machines_.has(view.id) && !view.is_quiet() &&
                      peers_.has_present_epoch(view) && view.claimed_height() >= due;
           });
}

// The first reports of a peer may be those of an earlier run, so one look at them is not enough.
void Recovery::watch(Turn& turn) {
    watched_tips_ = {watched_tips_.back(), chain_.tip().height};
    const bool sees_quorum =
        voter_.suspension() == Suspension::restored && disputes_.sees_running_quorum();
    if (std::exchange(has_seen_quorum_, sees_quorum) && sees_quorum &&
        voter_.wait() == StartWait::over && !is_behind() && !voter_.has_closed_epoch())
        voter_.resume(turn, {});
}

std::vector<MachineId> Recovery::awaited_machines() const {
    std::vector<MachineId> ids;
    std::ranges::copy_if(notes_.peers, std::back_inserter(ids),
                         [this](MachineId id) { return machines_.has(id); });
    return ids;
}

/// Notes the forced epochs that count, and that the operator has neither accepted nor declined. The
/// club may have replaced this key while it was away, or after its backup was made.
void Recovery::note_other_epochs() {
    constexpr std::size_t epochs_max = 16;
    for (const auto& [id, view] : peers_.all()) {
        const auto epoch = disputes_.other_epoch_of(view);
        if (epoch && !voter_.last_seal(*epoch) && other_epochs_.size() < epochs_max)
            other_epochs_.insert(*epoch);
    }
}

// A machine that comes during the wait may be new, and must not end this wait or the next one.
void Recovery::remember_machines(Turn& turn) {
    bool has_news = machines_.take_news();
    for (const auto& [peer, view] : peers_.all()) {
        if (voter_.wait() == StartWait::awaits_peer || !machines_.has(view.id)) continue;
        if (notes_.peers.size() == SignerNotes::peers_max)
            std::erase_if(notes_.peers, [this](MachineId id) { return !machines_.has(id); });
        if (notes_.peers.size() < SignerNotes::peers_max && notes_.peers.insert(view.id).second)
            has_news = true;
    }
    if (has_news && voter_.key()) keep_notes(turn);
}

/// The operator says that the awaited peers are gone, so later starts do not wait for them either,
/// until they have connected again.
void Recovery::stop_awaiting(Turn& turn) {
    if (voter_.wait() != StartWait::awaits_peer || !voter_.signs_alone() || has_met_awaited_peer())
        return;
    awaited_peer_ = AwaitedPeer::nobody;
    notes_.peers.clear();
    keep_notes(turn);
}

void Recovery::load_notes(SignerNotes stored) {
    machines_.load(stored.machines);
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
    notes_.machines = machines_.known();
    turn.effects.keep({SigningInput::Kind::notes, file_with(notes_)});
}

}  // namespace bezant
