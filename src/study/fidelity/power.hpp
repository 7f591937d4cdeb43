// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "study/fidelity/check.hpp"

namespace bezant::fidelity {

/// How well a check tells a right model from a wrong one.
struct Power {
    std::string_view wrong;  ///< what the wrong model does: "10 % more hash rate"
    double wrong_fails = 0;  ///< the chance that the check disagrees with it
    double right_fails = 0;  ///< the chance that the check disagrees with a right model
};

/// Returns the chance that the finding disagrees if the simulation follows the finding's wrong
/// model, or 0 if it has none. The simulated value is taken as normally distributed.
[[nodiscard]] double chance_to_notice(const Finding& finding);

/// Returns the power of a check with these findings, whose chances are taken as independent.
/// Nothing if none of them has a wrong model.
[[nodiscard]] std::optional<Power> power_of(const std::vector<Finding>& findings);

}  // namespace bezant::fidelity
