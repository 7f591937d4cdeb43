// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <utility>
#include <vector>

#include "core/base/amount.hpp"
#include "core/base/random.hpp"
#include "sim/observer.hpp"
#include "sim/scenario.hpp"
#include "sim/topology/graph.hpp"

namespace bezant::sim {

/// Decides who is paid, and how much. Draws are uniform. Amounts and fees are multiples of a round
/// step if their range consists of many such steps, so that people can read them easily.
class PaymentPlanner {
public:
    /// The graph must outlive the planner.
    PaymentPlanner(const Graph& graph, WorkloadSettings settings, Random random)
        : graph_(graph), settings_(std::move(settings)), random_(random) {}

    /// Whether a participant neither pays nor is paid.
    [[nodiscard]] bool is_excluded(ParticipantId who) const;

    enum class Distance { any, two_hops };

    /// Draws a payee within `hops_max` of the payer, or at exactly two hops. Returns nothing if
    /// there is none.
    [[nodiscard]] std::optional<ParticipantId> payee(ParticipantId payer, Distance distance);

    struct Sum {
        Amount amount;
        Amount fee;
    };
    /// Draws what a payer with this much to spend pays. Returns nothing if that is not enough for
    /// the least amount.
    [[nodiscard]] std::optional<Sum> sum(Amount spendable);

    [[nodiscard]] Random& random() { return random_; }

private:
    /// Returns the participants at each number of hops from 1 to `hops_max`, in ascending order.
    [[nodiscard]] std::vector<std::vector<ParticipantId>> rings_around(ParticipantId payer,
                                                                       std::uint32_t hops_max);
    [[nodiscard]] std::optional<ParticipantId> anyone_but(ParticipantId payer);
    [[nodiscard]] Amount draw(Amount least, Amount most, Amount step);

    const Graph& graph_;
    WorkloadSettings settings_;
    Random random_;
};

}  // namespace bezant::sim
