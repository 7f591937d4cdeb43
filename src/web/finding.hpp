// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>

#include "core/rules/reason.hpp"

namespace bezant::web {

/// Says what a check found and what it expected, as a sentence without the rule's name: "In
/// payment 3: found …; expected …." Empty if the rejection has no finding.
[[nodiscard]] std::string finding_of(const Rejection& rejection);

}  // namespace bezant::web
