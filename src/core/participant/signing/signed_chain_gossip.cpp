// SPDX-License-Identifier: Apache-2.0
// What the nodes of a signed network tell and ask each other.
#include <algorithm>

#include "core/participant/participant_state.hpp"
#include "core/participant/peers/conduct.hpp"
#include "core/participant/peers/service.hpp"
#include "core/participant/signing/signed_chain.hpp"
#include "core/participant/turn.hpp"

namespace bezant {

namespace {

/// After at most this time without an answer, another peer is asked, too.
constexpr Duration fetching_patience = seconds(1);

/// An honest peer's progress grows with nearly each status.
std::pair<Height, std::size_t> progress_in(const SigningStatus& status) {
    return {status.tip ? status.tip->decision.block.height : Height{0},
            status.open ? status.open->votes.size() : 0};
}

}  // namespace

SigningStatus SignedChain::status(bool with_handovers) const {
    SigningStatus own{.tip = tip_, .evidence = evidence()};
    if (with_handovers) own.handovers = epochs_.handovers();
    if (open_ && !is_halted()) own.open = open_->votes;
    return own;
}

void SignedChain::take(Turn& turn, Peer& peer, const SigningStatus& status) {
    PeerView& view = peers_[peer.id];
    if (view.place == 0) {
        view.place = ++last_place_;
        have_keys_changed_ = true;
    }
    if (progress_in(status) <= progress_in(view.status)) charge_useless_message(turn, peer);
    auto before = std::move(view.status.handovers);
    view.status = status;
    view.is_exhausted = false;
    if (status.handovers) {
        charge_useless_message(turn, peer, status.handovers->size() / 10);
        view.epochs.clear();
        view.checked_epochs.reset();
        for (const Certificate& each : *status.handovers)
            view.epochs.push_back(epoch_after(each.decision));
    } else {
        view.status.handovers = std::move(before).value_or(std::vector<Certificate>{});
    }
    examine_peer(turn, peer, status.handovers.has_value());
    // A peer on a shorter branch cannot see the conflict by itself.
    if (status.tip && progress_in(status).first < tip().height && rival_of(*status.tip)) {
        SigningStatus reply = this->status(false);
        reply.evidence = evidence({&*status.tip, 1});
        turn.send(peer, SigningMessage{std::move(reply)});
    }
}

void SignedChain::examine_peer(Turn& turn, Peer& peer, bool with_handovers) {
    const auto view = peers_.find(peer.id);
    if (view == peers_.end() || peer.dropped) return;
    const SigningStatus& said = view->second.status;
    if (said.tip && is_on_chain(said.tip->decision.block))
        peer.known_branches.add(self_.chain.block_at(said.tip->decision.block.height),
                                self_.archive.blocks());
    if ((with_handovers && !examine(turn, said.handovers.value())) ||
        (said.tip && !examine(turn, *said.tip)) || (said.open && !examine(turn, *said.open)) ||
        !examine(turn, said.evidence))
        penalise(turn, peer, Misconduct::invalid_block);
}

void SignedChain::take(Turn& turn, Peer& peer, const GetSignedBlocks& request) {
    const Archive& archive = self_.archive;
    SignedBlocks answer;
    std::size_t bytes = 0;
    Height height = next(request.after.height);
    for (; is_on_chain(request.after) && answer.blocks.size() < SignedBlocks::count_max;
         height = next(height)) {
        const bool is_open = open_ && height == next(tip().height);
        if (height > tip().height && !is_open) break;
        const BlockIndex index = is_open ? open_->block : self_.chain.block_at(height);
        Block block = archive.assemble(index);
        bytes += encoded_size(block);
        if (bytes > archive.parameters().block_bytes_max) break;
        answer.blocks.push_back({std::move(block),
                                 is_open ? open_->votes : archive.certificate(index).value(),
                                 is_open ? open_->approvals : Approvals{}});
    }
    renew_quotas(turn, peer);
    peer.blocks_served += answer.blocks.size();
    if (peer.blocks_served > served_max(self_)) return penalise(turn, peer, Misconduct::flooding);
    if (answer.blocks.empty()) charge_useless_message(turn, peer);
    turn.send(peer, SigningMessage{std::move(answer)});
}

void SignedChain::take(Turn& turn, Peer& peer, const SignedBlocks& answer) {
    const auto view = peers_.find(peer.id);
    if (view == peers_.end() || !view->second.asked_after)
        return penalise(turn, peer, Misconduct::unrequested_data);
    const bool is_timely = std::exchange(view->second.asked_after, std::nullopt) == tip();
    if (asked_ == peer.id) asked_.reset();
    bool has_helped = false;
    for (const SignedBlock& block : answer.blocks) {
        const Verdict verdict = take_block(turn, block);
        if (verdict == Verdict::invalid) return penalise(turn, peer, Misconduct::invalid_block);
        has_helped = has_helped || verdict == Verdict::taken;
    }
    if (has_helped) {
        peer.block_at = turn.now;
        return;
    }
    // The peer has the accepted epoch, so our newest blocks are of another branch.
    if (is_timely && accepted_ && has_news(view->second) &&
        height_kept_by(*accepted_) < tip().height &&
        !std::exchange(view->second.has_caused_cut, true))
        return cut_at(turn, height_kept_by(*accepted_));
    view->second.place = ++last_place_;
    view->second.is_exhausted = is_timely;
}

Height SignedChain::height_of_peers() const {
    Height highest;
    for (const auto& [id, view] : peers_)
        highest = std::max(highest, progress_in(view.status).first);
    return highest;
}

/// Returns the height of the peer's first forced handover that does not count here.
std::optional<Height> SignedChain::unaccepted_height(const PeerView& view) const {
    for (std::size_t i = 0; i < view.epochs.size(); ++i) {
        const Decision& decision = view.status.handovers.value()[i].decision;
        if (decision.is_forced() &&
            (accepted_ ? *accepted_ : epochs_).find(view.epochs[i]) == nullptr)
            return decision.block.height;
    }
    return std::nullopt;
}

bool SignedChain::has_news(const PeerView& view) const {
    if (view.asked_after || view.is_exhausted) return false;
    if (accepted_) return std::ranges::count(view.epochs, accepted_->current().id) > 0;
    const Height height = progress_in(view.status).first;
    if (height < tip().height || (height == tip().height && (open_ || !view.status.open)))
        return false;
    return unaccepted_height(view).value_or(Height{UINT32_MAX}) > next(tip().height);
}

void SignedChain::forget_gone_peers() {
    const auto gone = std::erase_if(peers_, [&](const auto& each) {
        const Peer* const peer = self_.peers.find(each.first);
        return peer == nullptr || peer->dropped;
    });
    if (gone > 0) have_keys_changed_ = true;
    if (asked_ && !peers_.contains(*asked_)) asked_.reset();
}

// A new peer, and one whose answer has not helped, go to the end of the queue. One that does not
// answer is not asked again.
void SignedChain::fetch(Turn& turn) {
    if (asked_ || is_halted()) return;
    for (const auto& [id, view] : peers_)
        if (has_news(view) && (!asked_ || view.place < peers_.at(*asked_).place)) asked_ = id;
    if (!asked_) return;
    peers_.at(*asked_).asked_after = tip();
    turn.send(*self_.peers.find(*asked_), SigningMessage{GetSignedBlocks{tip()}});
    if (!std::exchange(is_fetching_timed_, true))
        turn.effects.set_timer({.kind = TimerKind::fetch_signed, .peer = {}},
                               turn.now + fetching_patience);
}

}  // namespace bezant
