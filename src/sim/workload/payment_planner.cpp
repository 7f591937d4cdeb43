// SPDX-License-Identifier: Apache-2.0
#include "sim/workload/payment_planner.hpp"

#include <algorithm>
#include <set>

namespace bezant::sim {

namespace {

constexpr Amount amount_step{units_per_bezant / 20};   // 0.05
constexpr Amount fee_step{units_per_bezant / 10'000};  // 0.0001

/// Returns `step` if the range begins and ends with a multiple of it, and has fifty of them or
/// more. Otherwise round values would distort the range, and the step is the smallest unit.
Amount step_for(Amount least, Amount most, Amount step) {
    constexpr std::uint64_t steps_min = 50;
    const bool fits = least.value % step.value == 0 && most.value % step.value == 0 &&
                      (most.value - least.value) / step.value >= steps_min;
    return fits ? step : Amount{1};
}

}  // namespace

bool PaymentPlanner::is_excluded(ParticipantId who) const {
    return std::ranges::find(settings_.excluded, who) != settings_.excluded.end();
}

std::optional<ParticipantId> PaymentPlanner::payee(ParticipantId payer, Distance distance) {
    if (distance == Distance::any && settings_.hops_max == 0) return anyone_but(payer);
    constexpr std::uint32_t two = 2;
    const bool exactly_two = distance == Distance::two_hops;
    const auto rings = rings_around(payer, exactly_two ? two : settings_.hops_max);
    std::vector<ParticipantId> candidates;
    for (std::size_t i = 0; i < rings.size(); ++i) {
        if (exactly_two && i + 1 != two) continue;
        candidates.insert(candidates.end(), rings[i].begin(), rings[i].end());
    }
    std::erase_if(candidates, [&](ParticipantId who) { return is_excluded(who); });
    if (candidates.empty()) return std::nullopt;
    return random_.pick(candidates);
}

std::vector<std::vector<ParticipantId>> PaymentPlanner::rings_around(ParticipantId payer,
                                                                     std::uint32_t hops_max) {
    std::vector<std::vector<ParticipantId>> rings;
    std::set<ParticipantId> seen{payer};
    std::vector<ParticipantId> border{payer};
    for (std::uint32_t hops = 0; hops < hops_max && !border.empty(); ++hops) {
        std::vector<ParticipantId> ring;
        for (const ParticipantId inner : border) {
            for (const ParticipantId outer : graph_.neighbours(inner)) {
                if (seen.insert(outer).second) ring.push_back(outer);
            }
        }
        std::ranges::sort(ring);
        rings.push_back(ring);
        border = std::move(ring);
    }
    return rings;
}

std::optional<ParticipantId> PaymentPlanner::anyone_but(ParticipantId payer) {
    if (graph_.node_count() < 2 + settings_.excluded.size()) return std::nullopt;
    while (true) {
        auto drawn = static_cast<ParticipantId>(random_.below(graph_.node_count() - 1));
        if (drawn >= payer) ++drawn;
        if (!is_excluded(drawn)) return drawn;
    }
}

std::optional<PaymentPlanner::Sum> PaymentPlanner::sum(Amount spendable) {
    const Amount fee = draw(settings_.fee_min, settings_.fee_max,
                            step_for(settings_.fee_min, settings_.fee_max, fee_step));
    const auto left = checked_subtract(spendable, fee);
    const Amount most = std::min(settings_.amount_max, left.value_or(Amount{}));
    if (most < settings_.amount_min) return std::nullopt;
    const Amount step = std::max(step_for(settings_.amount_min, settings_.amount_max, amount_step),
                                 settings_.amount_unit);
    return Sum{.amount = draw(settings_.amount_min, most, step), .fee = fee};
}

/// Draws one of the multiples of `step` in the range, which begins with one.
Amount PaymentPlanner::draw(Amount least, Amount most, Amount step) {
    const std::uint64_t steps = (most.value - least.value) / step.value;
    return Amount{least.value + random_.below(steps + 1) * step.value};
}

}  // namespace bezant::sim
