// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "sim/engine/convergence.hpp"
#include "sim/workload/workload.hpp"

namespace bezant::sim {

/// A workload of rounds. In each, some participants pay, the payments are broadcast, and all mine
/// until they agree on a longer chain and the world is quiet again. A [[round]] table may list the
/// payments, and name the one miner. The others mine only if that leaves them without a common new
/// block.
class RoundsWorkload final : public Workload {
public:
    RoundsWorkload(const Scenario& scenario, PaymentPlanner planner, Engine& engine,
                   WorkloadHost& host);

    void begin() override;
    void step(std::uint64_t number) override;
    void update() override;
    [[nodiscard]] bool is_over() const override { return phase_ == Phase::over; }
    [[nodiscard]] bool has_failed() const override { return convergence_.has_failed(); }
    [[nodiscard]] double progress() const override;

private:
    enum class Phase { resting, paying, mining, converging, over };

    void start_round();
    void draw_payments();
    void order_payments();
    [[nodiscard]] bool are_payments_spreading();
    void start_mining();
    void end_round();
    void end_workload();
    [[nodiscard]] const Round& table() const;

    const WorkloadSettings& settings_;
    const std::vector<Round>& tables_;
    PaymentPlanner planner_;
    Engine& engine_;
    WorkloadHost& host_;
    Convergence convergence_;
    Phase phase_ = Phase::resting;
    std::uint32_t round_ = 0;
    Height height_before_;
    std::size_t held_ = 0;     ///< payments in all mempools, when they were last counted
    std::uint32_t waits_ = 0;  ///< for listed payments, in this round
};

}  // namespace bezant::sim
