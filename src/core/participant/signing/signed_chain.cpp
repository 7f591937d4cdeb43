// SPDX-License-Identifier: Apache-2.0
#include <algorithm>

#include "core/participant/blocks/block_intake.hpp"
#include "core/participant/blocks/chain_follow.hpp"
#include "core/participant/event_handling.hpp"
#include "core/participant/participant_state.hpp"
#include "core/participant/peers/conduct.hpp"
#include "core/participant/signing/signed_chain.hpp"
#include "core/participant/turn.hpp"

namespace bezant {

namespace {

/// Payments that arrive within this time share a block, and with it the writes of all signers.
constexpr Duration gathering_time = milliseconds(20);

/// All other messages could bring a block without a certificate, or ask for one.
bool is_for_any_network(const Message& message) {
    using enum MessageKind;
    constexpr std::array kinds{
        none,    hello,     ping,          pong,      inventory,    get_data, not_found,
        payment, fee_floor, get_addresses, addresses, send_compact, clock,    inventory_window};
    return std::ranges::count(kinds, kind_of(message)) > 0;
}

}  // namespace

SignedChain::SignedChain(ParticipantState& self)
    : self_(self), epochs_(self.archive.parameters()) {}

void SignedChain::recall() {
    epochs_.cut_at(Height{0});
    for (Height height{1}; height <= tip().height; height = next(height)) {
        const BlockIndex block = self_.chain.block_at(height);
        if (hands_over(self_.archive.blocks()[block].header))
            epochs_.add(self_.archive.certificate(block).value());
    }
    tip_ = self_.archive.certificate(self_.chain.tip());
}

void SignedChain::handle(Turn& turn, const Event& event) {
    has_moved_ = false;
    route(turn, event);
    advance(turn);
}

void SignedChain::route(Turn& turn, const Event& event) {
    if (const auto* input = std::get_if<SigningInput>(&event)) return obey(turn, *input);
    if (std::holds_alternative<BlockGranted>(event) ||
        std::holds_alternative<BlockSubmitted>(event) ||
        std::holds_alternative<BlockSetAside>(event))
        return;
    if (const auto* fired = std::get_if<TimerFired>(&event)) {
        if (fired->timer.kind == TimerKind::sign) {
            is_signing_timed_ = false;
            if (is_proposal_due()) propose(turn);
        } else if (fired->timer.kind == TimerKind::fetch_signed) {
            is_fetching_timed_ = false;
            asked_.reset();
        } else if (fired->timer.kind == TimerKind::listen) {
            // What a peer has shown meanwhile may need the operator.
            if (start_ == Start::listens)
                start_ = other_epochs_.empty() ? Start::over : Start::awaits_peer;
            is_review_due_ = true;
        } else if (fired->timer.kind == TimerKind::tell_keys) {
            are_keys_timed_ = false;
        }
    }
    const auto* arrived = std::get_if<MessageArrived>(&event);
    Peer* const peer = arrived != nullptr ? self_.peers.find(arrived->peer) : nullptr;
    const bool was_greeted = peer != nullptr && peer->greeted;
    if (was_greeted && !is_for_any_network(arrived->message)) {
        const auto* message = std::get_if<SigningMessage>(&arrived->message);
        if (message == nullptr) return penalise(turn, *peer, Misconduct::unexpected_message);
        peer->quiet_intervals = 0;
        return std::visit([&](const auto& each) { take(turn, *peer, each); }, *message->content);
    }
    std::visit([&](const auto& each) { on_event(turn, each); }, event);
    if (peer == nullptr || !peer->greeted || was_greeted) return;
    turn.send(*peer, SigningMessage{status(true)});
    if (self_.shares_version(*peer, window_protocol_version) && !told_keys_.distances.empty())
        turn.send(*peer, SigningMessage{told_keys_});
}

/// Does all that is due, whatever the event was. So nothing depends on the order of events.
void SignedChain::advance(Turn& turn) {
    while (true) {
        // Not before the parent is on the disk: the record then never has a vote without it.
        if (!has_moved_ && !is_review_due_ && is_vote_due()) vote(turn);
        if (open_ && epochs_.has_quorum(open_->votes) && !is_halted())
            connect(turn, open_->block, Certificate{open_->votes});
        if (!std::exchange(is_review_due_, false)) break;
        take_own_blocks(turn);
        for (Peer& peer : self_.peers.greeted()) examine_peer(turn, peer, has_new_epoch_);
    }
    if (std::exchange(is_status_due_, false)) {
        const SigningMessage message{status(std::exchange(has_new_epoch_, false))};
        for (const Peer& peer : self_.peers.greeted()) turn.send(peer, message);
    }
    forget_gone_peers();
    fetch(turn);
    advance_start(turn);
    tell_keys(turn);
    if (!is_signing_timed_ && (is_vote_due() || is_proposal_due())) {
        is_signing_timed_ = true;
        turn.effects.set_timer({.kind = TimerKind::sign, .peer = {}},
                               open_ ? turn.now : turn.now + gathering_time);
    }
    waits_since_ = std::min(waits_since_.value_or(turn.now), turn.now);
    if ((!open_ && !change_ && self_.pool.size() == 0) || start() == Start::listens)
        waits_since_.reset();
}

/// Takes a block of the record or the notes that follows the tip. On the way to an accepted epoch
/// only forced ones count, because the others may be of the branch that was left. A lone signer's
/// block is final at once, and may be the rival that a backup has made. So what peers have goes
/// first.
void SignedChain::take_own_blocks(Turn& turn) {
    const auto take_own = [&](const SignedBlock& block) {
        const Decision& decision = block.certificate.decision;
        const bool may_be_rival =
            awaited_peer_ && epochs_.has_quorum(block.certificate) &&
            (start_ != Start::over || (ahead_ && ahead_->decision != decision));
        if (decision.is_forced() || (!accepted_ && !may_be_rival)) (void)take_block(turn, block);
    };
    if (record_ && record_->proposal) take_own(*record_->proposal);
    for (const SignedBlock& block : notes_.blocks) take_own(block);
}

/// Whether the record or the notes have a block of this height that follows the tip.
bool SignedChain::has_own_child(Height height) const {
    const auto is_child = [&](const SignedBlock& each) {
        const Decision& decision = each.certificate.decision;
        return !decision.is_forced() && decision.block.height == height &&
               each.block.header.previous == tip().hash;
    };
    const auto& proposal = record_.value().proposal;
    return (proposal && is_child(*proposal)) || std::ranges::any_of(notes_.blocks, is_child);
}

/// Whether the operator's consent, and the proposal that is open, leave room for this next block.
bool SignedChain::may_take(const Certificate& certificate) const {
    const Decision& decision = certificate.decision;
    if (!accepted_)
        return !is_halted() && !decision.is_forced() && (!open_ || epochs_.has_quorum(certificate));
    const auto required = required_.find(decision.block.height);
    return epochs_.has_quorum(certificate) &&
           (required == required_.end() || required->second == decision.block.hash) &&
           (!decision.is_handover() || accepted_->find(epoch_after(decision)) != nullptr);
}

bool SignedChain::is_proposed(const SignedBlock& given) const {
    const Decision& decision = given.certificate.decision;
    return given.certificate.votes.contains(0) &&
           (!decision.is_handover() ||
            SignerChange{decision.epoch, epochs_.current().signers, decision.next, given.approvals}
                .awaited()
                .empty());
}

/// Connects a certified child of the tip, or opens a proposal. That is a fact in the archive, but
/// not in the participant's chain.
SignedChain::Verdict SignedChain::take_block(Turn& turn, const SignedBlock& given) {
    const Certificate& certificate = given.certificate;
    const Decision& decision = certificate.decision;
    if (given.block.header.previous != tip().hash || !may_take(certificate))
        return Verdict::skipped;
    const bool is_final = epochs_.has_quorum(certificate);
    if (!epochs_.may_decide(decision) || decision.block.height != next(tip().height) ||
        !is_bound(given.block, decision) || !epochs_.has_true_votes(certificate) ||
        (!is_final && !is_proposed(given)))
        return Verdict::invalid;
    const auto block = self_.archive.add_block(given.block);
    if (!block || self_.archive.validate_block(*block) != nullptr) return Verdict::invalid;
    self_.archive.load(*block);
    Verification work = work_of_block(self_, *block);
    work.signatures += static_cast<std::uint32_t>(certificate.votes.size());
    turn.effects.charge(work);
    watch_own_vote(turn, certificate);
    if (is_final) {
        connect(turn, *block, certificate);
    } else {
        open_ = Proposal{*block, certificate, given.approvals};
        is_review_due_ = is_status_due_ = true;
    }
    return Verdict::taken;
}

void SignedChain::connect(Turn& turn, BlockIndex block, const Certificate& certificate) {
    if (ahead_) (void)note_conflict(turn, {certificate, *ahead_});
    if (is_halted()) return;
    self_.archive.add_certificate(block, certificate);
    LocalChain& chain = self_.chain;
    CHECK(chain.accept_header(block, Time{}), "a valid block has a valid header at any time");
    const TipChange change =
        chain.is_connected(block) ? chain.move_to(block) : chain.accept_body(block).value();
    epochs_.add(certificate);
    tip_ = certificate;
    has_new_epoch_ = has_new_epoch_ || certificate.decision.is_handover();
    begin_height();
    follow_tip(turn, change);
}

void SignedChain::cut_at(Turn& turn, Height height) {
    const TipChange change = self_.chain.move_to(self_.chain.block_at(height));
    epochs_.cut_at(height);
    tip_ = self_.archive.certificate(change.to);
    has_new_epoch_ = true;
    begin_height();
    if (change.moved()) follow_tip(turn, change);
}

void SignedChain::begin_height() {
    const EpochId& epoch = epochs_.current().id;
    open_.reset();
    rival_.reset();
    waits_since_.reset();
    if (ahead_ && (accepted_ || ahead_->decision.epoch != epoch ||
                   ahead_->decision.block.height <= tip().height))
        ahead_.reset();
    if (change_ && change_->epoch != epoch) change_.reset();
    if (accepted_ && accepted_->current().id == epoch) accepted_.reset();
    // While an accepted epoch is ahead, a peer that has led to another branch stays exhausted.
    for (auto& [id, view] : peers_) view.is_exhausted = view.is_exhausted && accepted_;
    has_moved_ = is_review_due_ = is_status_due_ = true;
}

BlockName SignedChain::tip() const {
    const BlockNode& node = self_.archive.blocks()[self_.chain.tip()];
    return {node.height, node.hash};
}

bool SignedChain::is_on_chain(const BlockName& block) const {
    return block.height <= tip().height &&
           self_.archive.blocks()[self_.chain.block_at(block.height)].hash == block.hash;
}

// A node that reads its chain anew must get past the epochs that had ended when it saw the
// conflict.
bool SignedChain::is_halted() const {
    return proof_ && !accepted_ && epochs_.handovers().size() >= proof_->handovers.size() &&
           epochs_.is_stopped_by(proof_->conflict);
}

}  // namespace bezant
