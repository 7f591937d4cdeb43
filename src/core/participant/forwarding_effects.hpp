// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <utility>

#include "core/participant/effects.hpp"

namespace bezant {

/// Forwards every effect to another target. A class that stands between a participant and its
/// driver overrides the effects that it wants to observe, delay or change.
class ForwardingEffects : public Effects {
public:
    explicit ForwardingEffects(Effects& target) : target_(target) {}

    void send(PeerId peer, Message message) override { target_.send(peer, std::move(message)); }
    void disconnect(PeerId peer, Misconduct why) override { target_.disconnect(peer, why); }
    void set_timer(Timer timer, Time at) override { target_.set_timer(timer, at); }
    void store(BlockIndex block) override { target_.store(block); }
    void keep(const SigningInput& file) override { target_.keep(file); }
    void mine(const MiningJob& job) override { target_.mine(job); }
    void stop_mining() override { target_.stop_mining(); }
    void charge(Verification work) override { target_.charge(work); }
    void notice(const Notice& notice) override { target_.notice(notice); }
    void voted(const CastVote& vote) override { target_.voted(vote); }
    void dial(const NetworkAddress& address) override { target_.dial(address); }

protected:
    [[nodiscard]] Effects& target() { return target_; }

private:
    Effects& target_;
};

}  // namespace bezant
