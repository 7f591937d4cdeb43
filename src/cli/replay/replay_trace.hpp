// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "node/record/replay.hpp"

namespace bezant::cli {

/// Prints each event of a record on a line, and below it each reaction of the participant.
class ReplayTrace final : public node::ReplayWatcher {
public:
    void begins(std::uint64_t number, const node::TimedEvent& event, const Archive& archive,
                double read) override;
    [[nodiscard]] bool lists_events() const override { return true; }
    void skips(std::uint64_t number, Time at, const Event* event, const Archive& archive) override;
    void diverges(const std::string& what) override;

    void send(PeerId peer, Message message) override;
    void disconnect(PeerId peer, Misconduct why) override;
    void set_timer(Timer timer, Time at) override;
    void store(BlockIndex block) override;
    void mine(const MiningJob& job) override;
    void stop_mining() override;
    void notice(const Notice& notice) override;
    void dial(const NetworkAddress& address) override;

private:
    const Archive* archive_ = nullptr;
    Time now_;
};

/// Formats a time as "2026-01-02 03:04:05.678901", in UTC.
[[nodiscard]] std::string moment_text(Time at);

}  // namespace bezant::cli
