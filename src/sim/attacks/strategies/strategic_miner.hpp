// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>

#include "sim/attacks/secret_miner.hpp"
#include "sim/attacks/strategies/strategists.hpp"
#include "sim/attacks/strategies/won_blocks.hpp"
#include "sim/observed_world.hpp"

namespace bezant::sim {

/// A miner that publishes its blocks when a strategy says so. The strategy decides each time that
/// somebody has found a block. The state of the race is read from the two chains, which consist of
/// real blocks with real work.
class StrategicMiner final : public SecretMiner {
public:
    /// Called with each decision. `shown` is the last block of the miner that others may have now.
    using Witness = std::function<void(const RaceState&, Strategist::Decision, BlockIndex shown)>;

    /// The strategist and the world must outlive the actor.
    StrategicMiner(const Seat& seat, const Strategist& strategist, const ObservedWorld& world,
                   Witness witness)
        : SecretMiner(seat), strategist_(strategist), world_(world), witness_(std::move(witness)) {}

    void handle(const Event& event, Time now, Effects& effects) override;

private:
    [[nodiscard]] RaceState race() const;
    [[nodiscard]] std::uint32_t won_up_to(BlockIndex last);
    void decide(Time now, Effects& effects);
    void act(const RaceState& state, Time now, Effects& effects);
    void end_race(Time now, Effects& effects);

    const Strategist& strategist_;
    const ObservedWorld& world_;
    Witness witness_;
    WonBlocks won_;
    RaceFork fork_ = RaceFork::irrelevant;
    BlockIndex ours_ = no_block;    ///< the secret tip at the last decision
    BlockIndex theirs_ = no_block;  ///< the best public block then
    bool adopting_ = false;         ///< until the bodies of the public chain have arrived
};

}  // namespace bezant::sim
