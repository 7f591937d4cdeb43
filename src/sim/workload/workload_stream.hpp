// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>

#include "core/base/result.hpp"
#include "sim/engine/convergence.hpp"
#include "sim/workload/workload.hpp"

namespace bezant::sim {

/// A continuous workload: all mine all the time, and payments are made at random moments (a Poisson
/// process), until the chain is long enough or time is up. Then payments and mining stop, and the
/// run ends once the world is quiet. If tips still differ then, mining goes on until they agree.
class StreamWorkload final : public Workload {
public:
    /// The workload of the scenario must have an end: a number of blocks, or a duration.
    StreamWorkload(const Scenario& scenario, PaymentPlanner planner, Engine& engine,
                   WorkloadHost& host);

    void begin() override;
    void step(std::uint64_t number) override;
    void update() override;
    [[nodiscard]] bool is_over() const override { return phase_ == Phase::over; }
    [[nodiscard]] bool has_failed() const override { return convergence_.has_failed(); }
    [[nodiscard]] bool may_repair() const override {
        return has_own_workload_ && phase_ == Phase::streaming;
    }
    [[nodiscard]] double progress() const override;

private:
    enum class Phase { streaming, converging, over };

    struct Planned {
        ParticipantId payer = 0;
        ParticipantId payee = 0;
        PaymentPlanner::Sum sum;
    };

    [[nodiscard]] Duration pause();
    void schedule_payment();
    void schedule_own(std::optional<Duration> after);
    void pay();
    [[nodiscard]] Result<Planned, Unpaid> next_payment();
    [[nodiscard]] Result<Planned, Unpaid> payment_of(ParticipantId payer);
    [[nodiscard]] Amount funds_of(const Participant& payer) const;
    [[nodiscard]] bool has_reached_end() const;

    WorkloadSettings settings_;
    bool has_own_workload_;  ///< one that has not ended
    Amount change_min_;      ///< not 0 if payments have a set size
    PaymentPlanner planner_;
    Engine& engine_;
    WorkloadHost& host_;
    Convergence convergence_;
    Phase phase_ = Phase::streaming;
    std::uint32_t payments_ = 0;
};

}  // namespace bezant::sim
