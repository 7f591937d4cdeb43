// SPDX-License-Identifier: Apache-2.0
#include "core/participant/signing/gossip/block_gossip.hpp"

#include <algorithm>

#include "core/participant/participant_state.hpp"
#include "core/participant/peers/conduct.hpp"
#include "core/participant/peers/service.hpp"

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

SigningStatus BlockGossip::own_status(bool with_handovers) const {
    SigningStatus own{.tip = chain_.tip_certificate(), .evidence = consensus_.evidence()};
    if (with_handovers) own.handovers = chain_.epochs().handovers();
    const Consensus::OpenProposal* const open = consensus_.open_proposal();
    if (open != nullptr && chain_.mode() != CertifiedChain::Mode::halted) own.open = open->votes;
    return own;
}

void BlockGossip::greet(Turn& turn, const Peer& peer) const {
    turn.send(peer, SigningMessage{own_status(true)});
}

void BlockGossip::send_status(Turn& turn) {
    if (const auto& ahead = chain_.ahead(); ahead && agenda_.is_ahead_untold) {
        if (chain_.is_next(ahead->decision) && peers_.greatest_height() > chain_.tip().height)
            alarm_.set(turn, fetching_patience);
        else
            agenda_.is_status_due = true;
    }
    if (!std::exchange(agenda_.is_status_due, false)) return;
    agenda_.is_ahead_untold = false;
    const SigningStatus status = own_status(std::exchange(agenda_.has_new_epoch, false));
    for (const Peer& peer : turn.self.peers.greeted()) turn.send(peer, SigningMessage{status});
}

void BlockGossip::take(Turn& turn, Peer& peer, const SigningStatus& status) {
    PeerView& view = peers_.all()[peer.id];
    if (view.place == 0) {
        view.id = peer.identity;
        if (peer.address) view.host = peer.address->host;
        view.place = ++last_place_;
        agenda_.is_presence_due = true;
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
        // In another epoch the peer has ignored these.
        view.changes_told = 0;
        view.reports_known.reset();
        for (const Certificate& each : *status.handovers)
            view.epochs.push_back(epoch_after(each.decision));
        agenda_.is_presence_due = true;
    } else {
        view.status.handovers = std::move(before).value_or(std::vector<Certificate>{});
    }
    learn_from_peer(turn, peer, status.handovers.has_value());
    // A peer on a shorter branch cannot see the conflict by itself.
    if (status.tip && view.claimed_height() < chain_.tip().height && chain_.rival_of(*status.tip)) {
        SigningStatus reply = own_status(false);
        reply.evidence = consensus_.evidence({&*status.tip, 1});
        turn.send(peer, SigningMessage{std::move(reply)});
    }
}

void BlockGossip::review(Turn& turn) {
    for (Peer& peer : turn.self.peers.greeted()) learn_from_peer(turn, peer, agenda_.has_new_epoch);
}

/// Learns from the certificates in the peer's last status, and disconnects it if one is forged.
void BlockGossip::learn_from_peer(Turn& turn, Peer& peer, bool with_handovers) {
    const auto view = peers_.all().find(peer.id);
    if (view == peers_.all().end() || peer.dropped) return;
    const SigningStatus& said = view->second.status;
    if (said.tip && chain_.contains(said.tip->decision.block))
        peer.known_branches.add(self_.chain.block_at(said.tip->decision.block.height),
                                self_.archive.blocks());
    const auto learn = [&](const auto& shown) { return consensus_.learn_from(turn, shown); };
    if ((with_handovers && !learn(said.handovers.value())) || (said.tip && !learn(*said.tip)) ||
        (said.open && !learn(*said.open)) || !learn(said.evidence))
        penalise(turn, peer, Misconduct::invalid_block);
}

void BlockGossip::take(Turn& turn, Peer& peer, const GetSignedBlocks& request) {
    const Consensus::OpenProposal* const open = consensus_.open_proposal();
    const Archive& archive = self_.archive;
    const Height tip = chain_.tip().height;
    SignedBlocks answer;
    std::size_t bytes = 0;
    Height height = next(request.after.height);
    for (; chain_.contains(request.after) && answer.blocks.size() < SignedBlocks::count_max;
         height = next(height)) {
        const bool is_open = open != nullptr && height == next(tip);
        if (height > tip && !is_open) break;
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

void BlockGossip::take(Turn& turn, Peer& peer, const SignedBlocks& answer) {
    using enum Consensus::Verdict;
    const auto found = peers_.all().find(peer.id);
    if (found == peers_.all().end() || !found->second.asked_after)
        return penalise(turn, peer, Misconduct::unrequested_data);
    PeerView& view = found->second;
    const bool is_timely = std::exchange(view.asked_after, std::nullopt) == chain_.tip();
    if (asked_ == peer.id) asked_.reset();
    bool has_helped = false;
    for (const SignedBlock& block : answer.blocks) {
        const Consensus::Verdict verdict = consensus_.take_block(turn, block);
        if (verdict == invalid) return penalise(turn, peer, Misconduct::invalid_block);
        has_helped = has_helped || verdict == taken;
    }
    if (has_helped) {
        peer.block_at = turn.now;
        return;
    }
    // The peer has the accepted epoch, so our newest blocks are of another branch.
    if (is_timely && chain_.is_rejoining() && has_news(view) &&
        chain_.height_kept_by(chain_.accepted_epochs()) < chain_.tip().height &&
        !std::exchange(view.has_caused_cut, true))
        return chain_.cut_to_kept_blocks(turn);
    view.place = ++last_place_;
    view.is_exhausted = is_timely;
}

void BlockGossip::on_timer(const Timer& timer) {
    if (!alarm_.rings(timer)) return;
    asked_.reset();
    if (agenda_.is_ahead_untold) agenda_.is_status_due = true;
}

// While an accepted epoch is ahead, a peer that has led to another branch stays exhausted.
void BlockGossip::begin_height() {
    if (chain_.is_rejoining()) return;
    for (auto& [id, view] : peers_.all()) view.is_exhausted = false;
}

/// Whether the peer claims a block that this node could take next, and is not being asked.
bool BlockGossip::has_news(const PeerView& view) const {
    if (view.asked_after || view.is_exhausted) return false;
    if (chain_.is_rejoining())
        return std::ranges::count(view.epochs, chain_.accepted_epochs().current().id) > 0;
    const Height tip = chain_.tip().height;
    const bool offers_proposal =
        view.status.open && !chain_.has_rounds() && consensus_.open_proposal() == nullptr;
    if (view.claimed_height() < tip || (view.claimed_height() == tip && !offers_proposal))
        return false;
    const auto forced = peers_.first_unaccepted(view);
    return !forced || view.status.handovers.value()[*forced].decision.block.height > next(tip);
}

void BlockGossip::fetch(Turn& turn) {
    auto& views = peers_.all();
    if (asked_ && !views.contains(*asked_)) asked_.reset();
    if (asked_ || chain_.mode() == CertifiedChain::Mode::halted) return;
    for (const auto& [id, view] : views)
        if (has_news(view) && (!asked_ || view.place < views.at(*asked_).place)) asked_ = id;
    if (!asked_) return;
    views.at(*asked_).asked_after = chain_.tip();
    turn.send(*self_.peers.find(*asked_), SigningMessage{GetSignedBlocks{chain_.tip()}});
    alarm_.set(turn, fetching_patience);
}

}  // namespace bezant
