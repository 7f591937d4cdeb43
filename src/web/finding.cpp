// SPDX-License-Identifier: Apache-2.0
#include "web/finding.hpp"

#include <fmt/format.h>

namespace bezant::web {

std::string finding_of(const Rejection& rejection) {
    if (rejection.got.empty()) return {};
    // Position 0 is the coinbase, which its rules name already.
    const std::uint32_t payment = rejection.transaction.value_or(0);
    const std::string start = payment == 0 ? "Found" : fmt::format("In payment {}: found", payment);
    return fmt::format("{} {}; expected {}.", start, rejection.got, rejection.expected);
}

}  // namespace bezant::web
