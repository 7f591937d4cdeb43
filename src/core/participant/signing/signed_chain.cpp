// SPDX-License-Identifier: Apache-2.0
// How a node of a signed network handles an event, and how its chain grows.
#include <algorithm>

#include "core/participant/blocks/block_intake.hpp"
#include "core/participant/blocks/chain_follow.hpp"
#include "core/participant/event_handling.hpp"
#include "core/participant/participant_state.hpp"
#include "core/participant/peers/conduct.hpp"
#include "core/participant/signing/signed_chain.hpp"

namespace bezant {

namespace {

/// After a block, the next one waits a millisecond for each payment but the first, and at most so
/// long. So an idle chain decides at once, and on a busy one many payments share the votes.
constexpr Duration gathering_time_max = milliseconds(150);
/// Older versions wait so long before every block, and their records depend on that.
constexpr Duration legacy_gathering_time = milliseconds(20);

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
    tip_certificate_ = self_.archive.certificate(self_.chain.tip());
    reset_choice(std::nullopt);
}

void SignedChain::handle(Turn& turn, const Event& event) {
    agenda_.has_moved = false;
    route(turn, event);
    advance(turn);
}

/// Takes in what the event says. What follows from it is left to `advance`.
void SignedChain::route(Turn& turn, const Event& event) {
    if (const auto* input = std::get_if<SigningInput>(&event)) return obey(turn, *input);
    if (std::holds_alternative<BlockGranted>(event) ||
        std::holds_alternative<BlockSubmitted>(event) ||
        std::holds_alternative<BlockSetAside>(event))
        return;
    if (const auto* fired = std::get_if<TimerFired>(&event)) on_timer(turn, fired->timer);
    const auto* arrived = std::get_if<MessageArrived>(&event);
    Peer* const peer = arrived != nullptr ? self_.peers.find(arrived->peer) : nullptr;
    const bool was_greeted = peer != nullptr && peer->greeted;
    if (was_greeted && !is_for_any_network(arrived->message)) {
        const auto* message = std::get_if<SigningMessage>(&arrived->message);
        if (message == nullptr) return penalise(turn, *peer, Misconduct::unexpected_message);
        peer->quiet_intervals = peer->unanswered_announcements = 0;
        return std::visit([&](const auto& each) { take(turn, *peer, each); }, *message->content);
    }
    std::visit([&](const auto& each) { on_event(turn, each); }, event);
    if (peer != nullptr && peer->greeted && !was_greeted) greet(turn, *peer);
}

void SignedChain::on_timer(Turn& turn, const Timer& timer) {
    auto* const choice = std::get_if<RoundsChoice>(&choice_);
    if (sign_alarm_.rings(timer)) {
        choice != nullptr ? propose(turn, choice->rounds)
                          : propose_fixed(turn, std::get<FixedChoice>(choice_));
    } else if (round_alarm_.rings(timer) && choice != nullptr) {
        time_out(turn, choice->rounds);
    } else if (flush_alarm_.rings(timer)) {
        agenda_.is_relay_due = agenda_.is_flush_due = true;
    } else if (fetch_alarm_.rings(timer)) {
        asked_.reset();
    } else if (timer.kind == TimerKind::listen) {
        // What a peer has shown meanwhile may need the operator.
        if (wait_.stage == Start::listens)
            wait_.stage = wait_.other_epochs.empty() ? Start::over : Start::awaits_peer;
        agenda_.is_review_due = true;
    }
    (void)presence_alarm_.rings(timer);
    (void)hold_alarm_.rings(timer);
}

/// Does all that is due, whatever the event was. So nothing depends on the order of events. Votes
/// are signed and stored first, and sent afterwards.
void SignedChain::advance(Turn& turn) {
    while (true) {
        watch_floods(turn);
        if (auto* const choice = std::get_if<RoundsChoice>(&choice_))
            advance_rounds(turn, choice->rounds);
        else
            advance_fixed(turn, std::get<FixedChoice>(choice_));
        if (!std::exchange(agenda_.is_review_due, false)) break;
        review(turn);
    }
    if (std::exchange(agenda_.is_status_due, false)) {
        const bool with_handovers = std::exchange(agenda_.has_new_epoch, false);
        for (const Peer& peer : self_.peers.greeted())
            turn.send(peer, SigningMessage{status_for(peer, with_handovers)});
    }
    watch_floods(turn);
    forget_gone_peers();
    fetch(turn);
    advance_start(turn);
    tell_presence(turn);
    advance_changes(turn);
    if (auto* const choice = std::get_if<RoundsChoice>(&choice_)) {
        relay_votes(turn, *choice);
        time_rounds(turn, *choice);
    } else {
        time_fixed(turn);
    }
    waits_since_ = std::min(waits_since_.value_or(turn.now), turn.now);
    if ((!has_due_payment() && !has_open_business()) || start() == Start::listens)
        waits_since_.reset();
}

/// Reads again what the key's files and the peers have said, after the tip or the files have
/// changed. The key casts no vote before that, so it never forgets one of an earlier run.
void SignedChain::review(Turn& turn) {
    if (auto* const choice = std::get_if<RoundsChoice>(&choice_)) restore_rounds(choice->rounds);
    take_own_blocks(turn);
    for (Peer& peer : self_.peers.greeted()) learn_from_peer(turn, peer, agenda_.has_new_epoch);
    agenda_.is_relay_due = true;
}

/// Takes a block of the record or the notes that follows the tip. On the way to an accepted epoch
/// only forced ones count, and those that its handovers name, because the others may be of the
/// branch that was left. A lone signer's block is final at once, and may be the rival that a backup
/// has made. So what peers have goes first.
void SignedChain::take_own_blocks(Turn& turn) {
    const auto take_own = [&](const SignedBlock& block) {
        const Decision& decision = block.certificate.decision;
        const bool is_final = epochs_.has_quorum(block.certificate);
        const bool may_be_rival =
            wait_.awaited_peer && is_final &&
            (wait_.stage != Start::over || (ahead_ && ahead_->decision != decision));
        const bool is_accepted = decision.is_forced() || (is_final && is_required(decision.block));
        if (!is_accepted && (rejoining_ || may_be_rival)) return;
        auto* const choice = std::get_if<RoundsChoice>(&choice_);
        (void)(choice != nullptr && !is_final ? take_proposed(turn, choice->rounds, block)
                                              : take_block(turn, block));
    };
    if (record_ && record_->proposal) take_own(*record_->proposal);
    for (const SignedBlock& block : notes_.blocks) take_own(block);
}

/// Whether the handovers of an accepted epoch that the chain has not reached name this block. Older
/// versions only fetch such a block, and their records depend on that.
bool SignedChain::is_required(const BlockName& block) const {
    return rejoining_ && self_.options.version >= window_protocol_version &&
           rejoining_->required_at(block.height) == block.hash;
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
/// With rounds, only a certified block comes this way.
bool SignedChain::may_take(const Certificate& certificate) const {
    const Decision& decision = certificate.decision;
    const bool is_final = epochs_.has_quorum(certificate);
    if (!rejoining_) {
        return course() == Course::follows && !decision.is_forced() &&
               (is_final || (!has_rounds() && open_proposal() == nullptr));
    }
    const auto required = rejoining_->required_at(decision.block.height);
    return is_final && (!required || *required == decision.block.hash) &&
           (!decision.is_handover() || rejoining_->epochs.find(epoch_after(decision)) != nullptr);
}

/// Whether a proposed block is no handover, or has all approvals for its list and its way to choose
/// blocks. A certified block needs none, because honest signers have checked them.
bool SignedChain::is_approved(const SignedBlock& given) const {
    const Decision& decision = given.certificate.decision;
    if (!decision.is_handover()) return true;
    const SignerChange change{decision.epoch, epochs_.current().signers, decision.next,
                              given.approvals, begins_rounds(given.block.header)};
    return keeps_rounds(change) && change.awaited().empty();
}

/// Adds a child of the tip to the archive, if the present epoch may decide it, its votes are true,
/// however few, and it obeys all rules. Otherwise returns nothing, and the sender is to blame.
std::optional<BlockIndex> SignedChain::validate(Turn& turn, const SignedBlock& given) {
    const Certificate& certificate = given.certificate;
    const Decision& decision = certificate.decision;
    if (!epochs_.may_decide(decision) || decision.block.height != next(tip().height) ||
        !is_bound(given.block, decision) || !epochs_.has_valid_signatures(certificate))
        return std::nullopt;
    const auto block = self_.archive.add_block(given.block);
    if (!block || self_.archive.validate_block(*block) != nullptr) return std::nullopt;
    self_.archive.load(*block);
    Verification work = work_of_block(self_, *block);
    work.signatures += static_cast<std::uint32_t>(certificate.votes.size());
    turn.effects.charge(work);
    return *block;
}

/// Connects a certified child of the tip, or opens the proposal of a fixed proposer.
SignedChain::Verdict SignedChain::take_block(Turn& turn, const SignedBlock& given) {
    const Certificate& certificate = given.certificate;
    if (given.block.header.previous != tip().hash || !may_take(certificate))
        return Verdict::skipped;
    const bool is_final = epochs_.has_quorum(certificate);
    if (!is_final && (!certificate.votes.contains(0) || !is_approved(given)))
        return Verdict::invalid;
    const auto block = validate(turn, given);
    if (!block) return Verdict::invalid;
    detect_unknown_seal(turn, certificate);
    if (is_final) {
        connect(turn, *block, certificate);
    } else {
        std::get<FixedChoice>(choice_).open = {*block, certificate, given.approvals};
        agenda_.is_review_due = agenda_.is_status_due = true;
    }
    return Verdict::taken;
}

/// Makes a new child of the tip, with the mempool's payments and a change that is ready. Returns
/// nothing if it would have neither.
std::optional<ProposedBlock> SignedChain::make_block(Turn& turn) {
    const SignerChange* const change = ready_change();
    watch_floods(turn, true);
    Block block = next_block(self_, turn.now, {.only = passing_payments()});
    if (change == nullptr && block.transactions.size() == 1) {
        gathers_until_ = turn.now + gathering_time_max;
        return std::nullopt;
    }
    Decision decision = next_decision();
    if (change != nullptr) decision.next = change->next;
    bind_block(block, decision, change != nullptr && change->has_rounds);
    const BlockIndex index = self_.archive.add_block(block).value();
    CHECK(self_.archive.validate_block(index) == nullptr, "a template is valid");
    if (floods_) floods_->gate.pay_for(index, epochs_.current().signers.size(), turn.now);
    turn.effects.notice(BlockMined{index});
    return ProposedBlock{index, std::move(decision),
                         change != nullptr ? change->approvals : Approvals{}};
}

/// Returns how long a proposer still waits for more payments, whatever was done to the clock.
Duration SignedChain::gathering_time(Time now) const {
    if (self_.options.version < window_protocol_version) return legacy_gathering_time;
    return std::clamp(gathers_until_ - now, Duration{}, gathering_time_max);
}

/// Makes a valid child of the tip final by its verified certificate, unless that reveals a
/// conflict. It ends the height, and with it all references into `choice_`.
void SignedChain::connect(Turn& turn, BlockIndex block, const Certificate& certificate) {
    if (ahead_) (void)note_conflict(turn, {certificate, *ahead_});
    if (course() == Course::halted) return;
    self_.archive.add_certificate(block, certificate);
    LocalChain& chain = self_.chain;
    CHECK(chain.accept_header(block, Time{}), "a valid block has a valid header at any time");
    const TipChange change =
        chain.is_connected(block) ? chain.move_to(block) : chain.accept_body(block).value();
    epochs_.add(certificate);
    tip_certificate_ = certificate;
    if (floods_) floods_->gate.note_block(block, turn.now);
    const bool is_handover = certificate.decision.is_handover();
    agenda_.has_new_epoch = agenda_.has_new_epoch || is_handover;
    const auto payments = static_cast<std::int64_t>(self_.archive.body(block).size()) - 1;
    gathers_until_ = turn.now + std::min(milliseconds(payments - 1), gathering_time_max);
    const HeightRounds* const ended = is_handover ? nullptr : rounds();
    begin_height(ended != nullptr ? std::optional{ended->silence_after(certificate)}
                                  : std::nullopt);
    follow_tip(turn, change);
}

/// Undoes the blocks above a height. Only the operator's consent leads here.
void SignedChain::cut_at(Turn& turn, Height height) {
    const TipChange change = self_.chain.move_to(self_.chain.block_at(height));
    epochs_.cut_at(height);
    if (floods_) floods_->gate.note_undone(change);
    tip_certificate_ = self_.archive.certificate(change.to);
    agenda_.has_new_epoch = true;
    begin_height(std::nullopt);
    if (change.moved()) follow_tip(turn, change);
}

/// Forgets all that belonged to the former tip, or to the former epoch.
void SignedChain::begin_height(std::optional<HeightRounds::Silence> silence) {
    const EpochId& epoch = epochs_.current().id;
    reset_choice(silence);
    waits_since_.reset();
    if (ahead_ && (rejoining_ || ahead_->decision.epoch != epoch ||
                   ahead_->decision.block.height <= tip().height))
        ahead_.reset();
    if (agenda_.has_new_epoch) {
        restore_changes();
        presence_.has_changed =
            presence_.has_changed || self_.options.version >= window_protocol_version;
    }
    if (rejoining_ && rejoining_->epochs.current().id == epoch) rejoining_.reset();
    for (auto& [id, view] : peers_) {
        // While an accepted epoch is ahead, a peer that has led to another branch stays exhausted.
        view.is_exhausted = view.is_exhausted && rejoining_;
        view.repeats = 0;
    }
    agenda_.has_moved = agenda_.is_review_due = agenda_.is_status_due = true;
}

/// Begins the choice of the next block in the way of the present epoch. The parameters say which
/// that is for the first epoch, and the handover's block for each other.
void SignedChain::reset_choice(std::optional<HeightRounds::Silence> silence) {
    const Epoch& epoch = epochs_.current();
    const BlockIndex handover = self_.chain.block_at(Height{epoch.first.value - 1});
    const bool takes_turns = handover == genesis_index
                                 ? self_.archive.parameters().begins_with_rounds()
                                 : begins_rounds(self_.archive.blocks()[handover].header);
    if (has_rounds() || takes_turns)
        for (Alarm* const alarm : {&sign_alarm_, &round_alarm_, &flush_alarm_}) alarm->cancel();
    if (takes_turns && epoch.signers.size() > 1 && self_.options.version >= window_protocol_version)
        choice_ = RoundsChoice{{next_decision(), epoch.signers.size(), silence}};
    else
        choice_ = FixedChoice{};
}

BlockName SignedChain::tip() const {
    const BlockNode& node = self_.archive.blocks()[self_.chain.tip()];
    return {node.height, node.hash};
}

bool SignedChain::is_on_chain(const BlockName& block) const {
    return block.height <= tip().height &&
           self_.archive.blocks()[self_.chain.block_at(block.height)].hash == block.hash;
}

/// A node that reads its chain anew is halted only once it has passed the epochs that had ended
/// when it saw the conflict.
SignedChain::Course SignedChain::course() const {
    if (rejoining_) return Course::rejoins;
    const bool is_halted = proof_ && epochs_.handovers().size() >= proof_->handovers.size() &&
                           epochs_.is_stopped_by(proof_->conflict);
    return is_halted ? Course::halted : Course::follows;
}

/// Whether a change of signers or a proposed block waits. Alarms run only then, or while a payment
/// may be proposed, so an idle chain costs nothing.
bool SignedChain::has_open_business() const {
    const HeightRounds* const present = rounds();
    return open_proposal() != nullptr || (present != nullptr && present->any_held() != nullptr) ||
           ready_change() != nullptr;
}

}  // namespace bezant
