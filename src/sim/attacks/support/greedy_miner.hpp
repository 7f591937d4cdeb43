// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <vector>

#include "core/crypto/ed25519.hpp"
#include "sim/attacks/deceiver.hpp"
#include "sim/attacks/inflate.hpp"

namespace bezant::sim {

/// How much the greedy miner claims in addition to subsidy and fees.
inline constexpr Amount greed = bezants(1'000);

/// The actor of the inflate attack. While the plan is greedy, it changes each block before it is
/// mined. It announces the blocks that it finds itself, since its honest participant would refuse
/// them.
class GreedyMiner final : public Deceiver {
public:
    GreedyMiner(const Seat& seat, Inflate::Plan& plan);

protected:
    void handle_honestly(const Event& event, Time now, Effects& effects) override;

private:
    class Effects;
    struct Job {
        std::uint64_t number = 0;
        Block block;
    };

    [[nodiscard]] Block greedy_block(Time now);
    void found(std::uint64_t job, std::uint32_t nonce, Time now, bezant::Effects& effects);
    void publish(const Block& block, bezant::Effects& effects);

    Inflate::Plan& plan_;
    Archive& archive_;
    SigningKey key_;
    std::vector<Job> jobs_;  ///< greedy blocks that are being mined on this tip
};

}  // namespace bezant::sim
