// SPDX-License-Identifier: Apache-2.0
// What the nodes of a signed network tell and ask each other.
#include <algorithm>

#include "core/participant/participant_state.hpp"
#include "core/participant/peers/conduct.hpp"
#include "core/participant/peers/service.hpp"
#include "core/participant/signing/signed_chain.hpp"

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

SigningStatus SignedChain::status_for(const Peer& peer, bool with_handovers) const {
    SigningStatus own{.tip = tip_certificate_, .evidence = evidence()};
    if (with_handovers) own.handovers = epochs_.handovers();
    const FixedChoice::Proposal* const open = proposal_for(peer);
    if (open != nullptr && course() != Course::halted) own.open = open->votes;
    return own;
}

/// Whether the connection has the version with rounds, changes, running keys and servers.
bool SignedChain::is_current(const Peer& peer) const {
    return self_.shares_version(peer, window_protocol_version);
}

/// Returns the view of a peer that may send the messages of that version, which follow its first
/// status. Otherwise disconnects the peer, and returns null.
SignedChain::PeerView* SignedChain::view_of_current(Turn& turn, Peer& peer) {
    const auto view = peers_.find(peer.id);
    if (view != peers_.end() && is_current(peer)) return &view->second;
    penalise(turn, peer, Misconduct::malformed_message);
    return nullptr;
}

/// Replaces what the peer has said of its chain, and learns from that.
void SignedChain::take(Turn& turn, Peer& peer, const SigningStatus& status) {
    PeerView& view = peers_[peer.id];
    if (view.place == 0) {
        view.place = ++last_place_;
        presence_.has_changed = true;
    }
    if (progress_in(status) <= progress_in(view.status)) charge_useless_message(turn, peer);
    auto before = std::move(view.status.handovers);
    view.status = status;
    view.is_exhausted = false;
    agenda_.is_relay_due = true;
    if (status.handovers) {
        charge_useless_message(turn, peer, status.handovers->size() / 10);
        view.epochs.clear();
        view.checked_epochs.reset();
        for (const Certificate& each : *status.handovers)
            view.epochs.push_back(epoch_after(each.decision));
    } else {
        view.status.handovers = std::move(before).value_or(std::vector<Certificate>{});
    }
    learn_from_peer(turn, peer, status.handovers.has_value());
    // A peer on a shorter branch cannot see the conflict by itself.
    if (status.tip && progress_in(status).first < tip().height && rival_of(*status.tip)) {
        SigningStatus reply = status_for(peer, false);
        reply.evidence = evidence({&*status.tip, 1});
        turn.send(peer, SigningMessage{std::move(reply)});
    }
}

/// Learns from the certificates in the peer's last status, and disconnects it if one is forged.
void SignedChain::learn_from_peer(Turn& turn, Peer& peer, bool with_handovers) {
    const auto view = peers_.find(peer.id);
    if (view == peers_.end() || peer.dropped) return;
    const SigningStatus& said = view->second.status;
    if (said.tip && is_on_chain(said.tip->decision.block))
        peer.known_branches.add(self_.chain.block_at(said.tip->decision.block.height),
                                self_.archive.blocks());
    if ((with_handovers && !learn_from(turn, said.handovers.value())) ||
        (said.tip && !learn_from(turn, *said.tip)) ||
        (said.open && !learn_from(turn, *said.open)) || !learn_from(turn, said.evidence))
        penalise(turn, peer, Misconduct::invalid_block);
}

/// Answers with certified blocks, and then a fixed proposer's open one, up to the size of a block.
void SignedChain::take(Turn& turn, Peer& peer, const GetSignedBlocks& request) {
    const FixedChoice::Proposal* const open = proposal_for(peer);
    const Archive& archive = self_.archive;
    SignedBlocks answer;
    std::size_t bytes = 0;
    Height height = next(request.after.height);
    for (; is_on_chain(request.after) && answer.blocks.size() < SignedBlocks::count_max;
         height = next(height)) {
        const bool is_open = open != nullptr && height == next(tip().height);
        if (height > tip().height && !is_open) break;
        const BlockIndex index = is_open ? open->block : self_.chain.block_at(height);
        Block block = archive.assemble(index);
        bytes += encoded_size(block);
        if (bytes > archive.parameters().block_bytes_max) break;
        answer.blocks.push_back({std::move(block),
                                 is_open ? open->votes : archive.certificate(index).value(),
                                 is_open ? open->approvals : Approvals{}});
    }
    renew_quotas(turn, peer);
    peer.blocks_served += answer.blocks.size();
    if (peer.blocks_served > served_max(self_)) return penalise(turn, peer, Misconduct::flooding);
    if (answer.blocks.empty()) charge_useless_message(turn, peer);
    turn.send(peer, SigningMessage{std::move(answer)});
}

/// Takes the blocks that were asked for. A peer that has not helped goes to the end of the queue.
void SignedChain::take(Turn& turn, Peer& peer, const SignedBlocks& answer) {
    const auto view = peers_.find(peer.id);
    if (view == peers_.end() || !view->second.asked_after)
        return penalise(turn, peer, Misconduct::unrequested_data);
    const bool is_timely = std::exchange(view->second.asked_after, std::nullopt) == tip();
    if (asked_ == peer.id) asked_.reset();
    bool has_helped = false;
    for (const SignedBlock& block : answer.blocks) {
        // An older node passes on such a proposal with approvals that do not allow it.
        if (!is_current(peer) && begins_rounds(block.block.header) &&
            !epochs_.has_quorum(block.certificate))
            continue;
        const Verdict verdict = take_block(turn, block);
        if (verdict == Verdict::invalid) return penalise(turn, peer, Misconduct::invalid_block);
        has_helped = has_helped || verdict == Verdict::taken;
    }
    if (has_helped) {
        peer.block_at = turn.now;
        return;
    }
    // The peer has the accepted epoch, so our newest blocks are of another branch.
    if (is_timely && rejoining_ && has_news(view->second) &&
        height_kept_by(rejoining_->epochs) < tip().height &&
        !std::exchange(view->second.has_caused_cut, true))
        return cut_at(turn, height_kept_by(rejoining_->epochs));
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
            (rejoining_ ? rejoining_->epochs : epochs_).find(view.epochs[i]) == nullptr)
            return decision.block.height;
    }
    return std::nullopt;
}

/// Whether the peer claims a block that this node could take next, and is not being asked.
bool SignedChain::has_news(const PeerView& view) const {
    if (view.asked_after || view.is_exhausted) return false;
    if (rejoining_) return std::ranges::count(view.epochs, rejoining_->epochs.current().id) > 0;
    const Height height = progress_in(view.status).first;
    const bool offers_proposal = view.status.open && !has_rounds() && open_proposal() == nullptr;
    if (height < tip().height || (height == tip().height && !offers_proposal)) return false;
    return unaccepted_height(view).value_or(Height{UINT32_MAX}) > next(tip().height);
}

/// Afterwards each view is of a connected peer.
void SignedChain::forget_gone_peers() {
    const auto gone = std::erase_if(peers_, [&](const auto& each) {
        const Peer* const peer = self_.peers.find(each.first);
        return peer == nullptr || peer->dropped;
    });
    if (gone > 0) presence_.has_changed = true;
    if (asked_ && !peers_.contains(*asked_)) asked_.reset();
}

/// Asks one peer for the blocks above the tip. A new peer, and one whose answer has not helped, are
/// at the end of the queue. One that does not answer is not asked again.
void SignedChain::fetch(Turn& turn) {
    if (asked_ || course() == Course::halted) return;
    for (const auto& [id, view] : peers_)
        if (has_news(view) && (!asked_ || view.place < peers_.at(*asked_).place)) asked_ = id;
    if (!asked_) return;
    peers_.at(*asked_).asked_after = tip();
    turn.send(*self_.peers.find(*asked_), SigningMessage{GetSignedBlocks{tip()}});
    fetch_alarm_.set(turn, fetching_patience);
}

}  // namespace bezant
