// SPDX-License-Identifier: Apache-2.0
#include "core/participant/signing/signed_chain.hpp"

#include <algorithm>

#include "core/ledger/list_codec.hpp"
#include "core/participant/event_handling.hpp"
#include "core/participant/participant_state.hpp"
#include "core/participant/peers/conduct.hpp"

namespace bezant {

namespace {

/// All other messages could bring a block without a certificate, or ask for one.
bool is_for_any_network(const Message& message) {
    using enum MessageKind;
    constexpr std::array kinds{
        none,    hello,     ping,          pong,      inventory,    get_data, not_found,
        payment, fee_floor, get_addresses, addresses, send_compact, clock,    inventory_window};
    return std::ranges::count(kinds, kind_of(message)) > 0;
}

/// Gives a message to a part if that takes its kind, and returns whether it does.
template <class Part, class Content>
bool offer(Part& part, Turn& turn, Peer& peer, const Content& content) {
    constexpr bool takes = requires { part.take(turn, peer, content); };
    if constexpr (takes) part.take(turn, peer, content);
    return takes;
}

}  // namespace

SignedChain::SignedChain(ParticipantState& self)
    : self_(self), chain_(self, chain_hooks()), voter_(self.wallet.key(), self.archive, chain_) {}

CertifiedChain::Hooks SignedChain::chain_hooks() {
    return {.connected =
                [this](Time now, BlockIndex block, const Certificate& certificate) {
                    if (certificate.decision.is_handover()) {
                        agenda_.has_new_epoch = true;
                        machines_.drop_removed(certificate.decision);
                    }
                    floods_.note_block(block, now);
                    consensus_.begin_height_after(now, block, certificate);
                    begin_height();
                },
            .cut =
                [this](const TipChange& change) {
                    agenda_.has_new_epoch = true;
                    floods_.note_undone(change);
                    consensus_.begin_height();
                    begin_height();
                },
            .found_conflict = [this] { agenda_.is_status_due = true; }};
}

/// Lets the other parts forget all that belonged to the former tip, or to the former epoch.
void SignedChain::begin_height() {
    block_gossip_.begin_height();
    vote_gossip_.begin_height();
    waits_since_.reset();
    if (agenda_.has_new_epoch) {
        handovers_.restore(recovery_.approvals());
        agenda_.is_presence_due = true;
    }
    agenda_.is_review_due = agenda_.is_status_due = true;
}

void SignedChain::recall() {
    chain_.recall();
    consensus_.begin_height();
}

void SignedChain::handle(Turn& turn, const Event& event) {
    chain_.begin_event();
    route(turn, event);
    if (report_gossip_.take_proof_of_twin() && voter_.position()) voter_.note_other_run(turn);
    if (const auto* gone = std::get_if<PeerDisconnected>(&event)) {
        consensus_.note_closed(gone->peer);
        // The peer is gone already, so no other part may look at its view.
        if (peers_.forget_gone()) agenda_.is_presence_due = true;
    }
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
    if (was_greeted) report_gossip_.note_message(peer->id);
    if (was_greeted && !is_for_any_network(arrived->message)) {
        const auto* message = std::get_if<SigningMessage>(&arrived->message);
        if (message == nullptr) return penalise(turn, *peer, Misconduct::unexpected_message);
        peer->quiet_intervals = peer->unanswered_announcements = 0;
        return take(turn, *peer, *message->content);
    }
    std::visit([&](const auto& each) { on_event(turn, each); }, event);
    if (peer == nullptr || !peer->greeted || was_greeted) return;
    block_gossip_.greet(turn, *peer);
    presence_.greet(turn, *peer);
}

void SignedChain::take(Turn& turn, Peer& peer, const SigningContent& content) {
    const bool is_taken = std::visit(
        [&](const auto& each) {
            return offer(block_gossip_, turn, peer, each) ||
                   offer(vote_gossip_, turn, peer, each) || offer(presence_, turn, peer, each) ||
                   offer(handovers_, turn, peer, each) || offer(report_gossip_, turn, peer, each);
        },
        content);
    CHECK(is_taken, "a part takes each kind of signing message");
}

void SignedChain::on_timer(Turn& turn, const Timer& timer) {
    consensus_.on_timer(turn, timer);
    vote_gossip_.on_timer(timer);
    block_gossip_.on_timer(timer);
    presence_.on_timer(timer);
    floods_.on_timer(timer);
    if (report_gossip_.on_timer(turn, timer)) {
        disputes_.watch();
        recovery_.watch(turn);
        const bool is_out = !stalls(turn.now).empty() || lacks_quorum();
        outage_ = is_out ? outage_ + watch_interval : Duration{};
    }
    if (timer.kind != TimerKind::listen) return;
    recovery_.end_listening();
    agenda_.is_review_due = true;
}

/// Takes a file or an order. One that its check refuses has no effect.
void SignedChain::obey(Turn& turn, const SigningInput& input) {
    switch (input.kind) {
        case SigningInput::Kind::record:
            voter_.load(turn, input.bytes);
            agenda_.is_presence_due = true;
            break;
        case SigningInput::Kind::conflict:
            if (auto proof = content_in<ConflictProof>(input.bytes))
                chain_.load_proof(*std::move(proof));
            break;
        case SigningInput::Kind::consent:
            if (const auto consent = content_in<Consent>(input.bytes)) {
                recovery_.check_own_handovers(turn, *consent);
                recovery_.accept(turn, *consent);
            }
            break;
        case SigningInput::Kind::change:
            if (auto change = content_in<SignerChange>(input.bytes))
                handovers_.submit(*std::move(change));
            break;
        case SigningInput::Kind::approve:
            if (const auto signers = whole(input.bytes, decode_signers);
                signers && handovers_.check_approve(*signers))
                recovery_.note_approval(turn, handovers_.approve(*signers));
            break;
        case SigningInput::Kind::serve:
        case SigningInput::Kind::servers:
            obey_about_servers(turn, input);
            break;
        case SigningInput::Kind::force:
        case SigningInput::Kind::resume:
            overrule_stop(turn, input);
            break;
        case SigningInput::Kind::notes:
            if (auto notes = content_in<SignerNotes>(input.bytes)) {
                recovery_.load_notes(*std::move(notes));
                handovers_.restore(recovery_.approvals());
            }
            break;
        case SigningInput::Kind::await:
            if (input.bytes.size() == 1 && AwaitedPeer{input.bytes[0]} <= AwaitedPeer::any)
                recovery_.await(AwaitedPeer{input.bytes[0]});
            break;
        case SigningInput::Kind::own_machine:
        case SigningInput::Kind::admit:
        case SigningInput::Kind::copy_seen:
            obey_about_machine(turn, input);
            break;
        case SigningInput::Kind::await_copy:
        case SigningInput::Kind::copied_blocks:
            obey_about_copy(turn, input);
            break;
        case SigningInput::Kind::evidence:
            if (const auto shown = whole(input.bytes, decode_evidence))
                (void)consensus_.learn_from(turn, *shown);
            return;
    }
    agenda_.is_review_due = agenda_.is_report_due = true;
}

void SignedChain::overrule_stop(Turn& turn, const SigningInput& input) {
    if (input.kind == SigningInput::Kind::resume) {
        if (!recovery_.check_resume()) return;
        recovery_.resume(turn);
    } else {
        const auto signers = whole(input.bytes, decode_signers);
        if (!signers || !recovery_.check_force(*signers)) return;
        recovery_.force(turn, *signers);
    }
    report_gossip_.forget_twin();
}

void SignedChain::obey_about_machine(Turn& turn, const SigningInput& input) {
    Decoder in{input.bytes};
    const MachineId id = in.u64("id");
    const bool flag = read_flag(in, "flag");
    if (!in.finish()) return;
    if (input.kind == SigningInput::Kind::own_machine)
        report_gossip_.begin(turn, {id, flag});
    else if (input.kind == SigningInput::Kind::copy_seen)
        report_gossip_.note_copy(id);
    else if (machines_.check_admit(id, flag))
        machines_.admit(id, flag);
}

void SignedChain::obey_about_servers(const Turn& turn, const SigningInput& input) {
    if (input.kind == SigningInput::Kind::servers) {
        if (auto trials = whole(input.bytes, decode_server_trials))
            servers_.take(*std::move(trials));
    } else if (std::string url{input.bytes.begin(), input.bytes.end()}; ServerNotice::fits(url)) {
        presence_.serve_at(static_cast<std::uint64_t>(turn.now.microseconds), std::move(url));
    }
}

void SignedChain::obey_about_copy(Turn& turn, const SigningInput& input) {
    if (input.kind == SigningInput::Kind::await_copy) {
        if (input.bytes.size() == 1 && CopyWait{input.bytes[0]} <= CopyWait::missing)
            recovery_.await_copy(CopyWait{input.bytes[0]});
        return;
    }
    const auto blocks = whole(
        input.bytes, +[](Decoder& in) {
            return read_list(in, "block count", SignedBlocks::count_max, decode_signed_block);
        });
    if (!blocks) return;
    for (const SignedBlock& block : *blocks) recovery_.take_copied(turn, block);
}

/// Does all that is due, whatever the event was. So nothing depends on the order of events. Votes
/// are signed and stored first, and sent afterwards.
void SignedChain::advance(Turn& turn) {
    while (true) {
        floods_.advance(turn);
        consensus_.advance(turn);
        if (!std::exchange(agenda_.is_review_due, false) && !recovery_.end_return(turn)) break;
        // The tip or the key's files have changed, so what they and the peers say may mean more.
        consensus_.restore_votes();
        recovery_.take_own_blocks(turn);
        block_gossip_.review(turn);
        agenda_.is_relay_due = true;
    }
    block_gossip_.send_status(turn);
    floods_.advance(turn);
    if (peers_.forget_gone()) agenda_.is_presence_due = true;
    block_gossip_.fetch(turn);
    if (agenda_.is_presence_due || report_gossip_.is_outdated()) agenda_.is_report_due = true;
    const bool reviews_machines = machines_.own() && agenda_.is_report_due;
    if (reviews_machines) {
        machines_.review();
        disputes_.review();
    }
    recovery_.advance_start(turn);
    if (reviews_machines) recovery_.remember_machines(turn);
    if (agenda_.is_presence_due) vote_gossip_.forget_routes();
    presence_.tell(turn);
    report_gossip_.tell(turn);
    handovers_.advance(turn);
    vote_gossip_.relay(turn);
    consensus_.set_alarms(turn);
    waits_since_ = std::min(waits_since_.value_or(turn.now), turn.now);
    if ((!floods_.has_due() && !consensus_.has_open_business()) ||
        recovery_.start() == StartWait::listens)
        waits_since_.reset();
}

}  // namespace bezant
