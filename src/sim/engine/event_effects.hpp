// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "sim/engine/engine.hpp"

namespace bezant::sim {

/// Carries out the effects of one event. If an effect takes virtual time, those after it happen
/// that much later.
class Engine::EventEffects final : public Effects {
public:
    EventEffects(Engine& engine, ParticipantId who)
        : engine_(engine), who_(who), moment_(engine.timeline_.now()) {}

    void send(PeerId peer, Message message) override;
    void disconnect(PeerId peer, Misconduct why) override;
    void set_timer(Timer timer, Time at) override;
    void store(BlockIndex block) override;
    void keep(const SigningInput& file) override;
    void mine(const MiningJob& job) override;
    void stop_mining() override;
    void charge(Verification work) override;
    void notice(const Notice& notice) override;
    void voted(const CastVote& vote) override;
    void dial(const NetworkAddress& address) override;

    /// To be called after the event: keeps the participant busy for the time that the event took.
    void finish() {
        machine().busy_until = moment_;
        if (stored_) schedule_sync();
    }

    [[nodiscard]] bool tip_moved() const { return tip_moved_; }

private:
    [[nodiscard]] Machine& machine() { return engine_.machines_[who_]; }

    void schedule_sync();
    void wait_for_disk();

    Engine& engine_;
    ParticipantId who_;
    Time moment_;
    bool stored_ = false;
    bool tip_moved_ = false;
};

}  // namespace bezant::sim
