// SPDX-License-Identifier: Apache-2.0
#include "study/fidelity/power.hpp"

#include <cmath>

#include "study/statistics/quantile.hpp"

namespace bezant::fidelity {

double chance_to_notice(const Finding& finding) {
    if (!finding.wrong) return 0;
    const double difference = std::abs(finding.wrong->value - finding.expected);
    const double half_width = finding.interval.half_width();
    const double deviation = half_width / statistics::normal_quantile(confidence);
    if (deviation == 0) return difference > 0 ? 1 : 0;
    return std::erfc((half_width - difference) / deviation / std::sqrt(2)) / 2;
}

std::optional<Power> power_of(const std::vector<Finding>& findings) {
    std::optional<Power> power;
    double wrong_passes = 1;
    double right_passes = 1;
    for (const Finding& finding : findings) {
        right_passes *= confidence;
        wrong_passes *= 1 - chance_to_notice(finding);
        if (finding.wrong) power = Power{.wrong = finding.wrong->what};
    }
    if (!power) return std::nullopt;
    power->wrong_fails = 1 - wrong_passes;
    power->right_fails = 1 - right_passes;
    return power;
}

}  // namespace bezant::fidelity
