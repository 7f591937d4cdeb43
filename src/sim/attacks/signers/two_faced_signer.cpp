// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/signers/two_faced_signer.hpp"

#include "core/participant/forwarding_effects.hpp"
#include "core/participant/signing/signed_chain.hpp"

namespace bezant::sim {

namespace {

/// Gives an event to a participant, and resumes its key if that has stopped it.
void handle_and_sign_on(Participant& participant, const Event& event, Time now, Effects& effects) {
    participant.handle(event, now, effects);
    const SignedChain& signing = *participant.signed_chain();
    if (signing.voter().is_suspended() && signing.recovery().check_resume())
        participant.handle(SigningInput{SigningInput::Kind::resume}, now, effects);
}

}  // namespace

/// The second participant stores nothing, and reports only the blocks that it proposes.
class TwoFacedSigner::SecondsEffects final : public ForwardingEffects {
public:
    SecondsEffects(TwoFacedSigner& signer, Effects& outer)
        : ForwardingEffects(outer), signer_(signer) {}

    void store(BlockIndex /*block*/) override {}
    void keep(const SigningInput& /*file*/) override {}
    void set_timer(Timer timer, Time at) override {
        signer_.seconds_timers_.emplace(timer, at);
        target().set_timer(timer, at);
    }
    void disconnect(PeerId peer, Misconduct why) override {
        signer_.seconds_peers_.erase(peer);
        target().disconnect(peer, why);
    }
    void notice(const Notice& notice) override {
        if (std::holds_alternative<BlockMined>(notice)) target().notice(notice);
    }

private:
    TwoFacedSigner& signer_;
};

TwoFacedSigner::TwoFacedSigner(const Seat& seat, const World& world)
    : seat_(seat),
      world_(world),
      first_(seat.archive, seat.signer(), seat.options, seat.random, seat.stored) {
    seat_.stored = {};
}

void TwoFacedSigner::handle(const Event& event, Time now, Effects& effects) {
    if (!is_for_second(event, now)) return handle_and_sign_on(first_, event, now, effects);
    SecondsEffects seconds_effects{*this, effects};
    if (!second_ && !seconds_peers_.empty()) start_second(now, seconds_effects);
    if (second_) handle_and_sign_on(*second_, event, now, seconds_effects);
    if (seconds_peers_.empty()) second_.reset();
}

/// Tells whose event this is, and notes which peers and timers belong to the second participant.
bool TwoFacedSigner::is_for_second(const Event& event, Time now) {
    if (const auto* arrived = std::get_if<MessageArrived>(&event))
        return seconds_peers_.contains(arrived->peer);
    if (const auto* gone = std::get_if<PeerDisconnected>(&event))
        return seconds_peers_.erase(gone->peer) > 0;
    if (const auto* connected = std::get_if<PeerConnected>(&event)) {
        const auto other = world_.participant_behind(seat_.id, connected->peer);
        return other && world_.is_partitioned(edge_of(seat_.id, *other)) &&
               seconds_peers_.insert(connected->peer).second;
    }
    const auto* fired = std::get_if<TimerFired>(&event);
    if (fired == nullptr) return false;
    // Both participants may have set the same timer.
    const auto [begin, end] = seconds_timers_.equal_range(fired->timer);
    const auto due = std::find_if(begin, end, [&](const auto& each) { return each.second <= now; });
    if (due == end) return false;
    seconds_timers_.erase(due);
    return true;
}

/// The second participant begins with the genesis block, and gets the chain from its peers.
void TwoFacedSigner::start_second(Time now, Effects& effects) {
    Participant& second =
        second_.emplace(seat_.archive, seat_.signer(), seat_.options, Random{seat_.random.next()});
    second.handle(Started{}, now, effects);
    second.handle(
        SigningInput{SigningInput::Kind::record, file_with(VoteRecord{seat_.key.public_key()})},
        now, effects);
    second.handle(MiningSwitched{true}, now, effects);
}

}  // namespace bezant::sim
