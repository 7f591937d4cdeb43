// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "sim/engine/convergence.hpp"
#include "sim/workload/workload.hpp"

namespace bezant::sim {

/// A workload of rounds. In each, some participants pay, the payments spread, and all mine until
/// they agree on a longer chain and the world is quiet again.
class RoundsWorkload final : public Workload {
public:
    RoundsWorkload(const WorkloadSettings& settings, PaymentPlanner planner, Engine& engine,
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
    void plan_payments();
    void end_round();

    WorkloadSettings settings_;
    PaymentPlanner planner_;
    Engine& engine_;
    WorkloadHost& host_;
    Convergence convergence_;
    Phase phase_ = Phase::resting;
    std::uint32_t round_ = 0;
    Height height_before_;
};

}  // namespace bezant::sim
