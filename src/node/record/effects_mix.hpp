// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/mixer.hpp"
#include "core/chain/archive.hpp"
#include "core/participant/forwarding_effects.hpp"
#include "core/participant/participant.hpp"

namespace bezant::node {

/// Hashes all effects of a participant into one running digest, and passes them on
/// (docs/spec/formats.md, "Outcome"). Two participants that did the same have the same digest; once
/// they differ, their digests never agree again. Blocks and payments are hashed by content, not by
/// index. It leaves out charged work, which depends on what is cached, ClockDiffers and
/// DataRefused.
class EffectsMix final : public ForwardingEffects {
public:
    /// Both arguments must outlive this object.
    EffectsMix(const Archive& archive, Effects& target)
        : ForwardingEffects(target), archive_(archive) {}

    void send(PeerId peer, Message message) override;
    void disconnect(PeerId peer, Misconduct why) override;
    void set_timer(Timer timer, Time at) override;
    void store(BlockIndex block) override;
    void mine(const MiningJob& job) override;
    void stop_mining() override;
    void notice(const Notice& notice) override;
    void dial(const NetworkAddress& address) override;

    /// Ends an event: adds the participant's state to the digest and returns the digest so far.
    Mix finish_event(const Participant& participant);

private:
    const Archive& archive_;
    Mixer mixer_;
};

}  // namespace bezant::node
