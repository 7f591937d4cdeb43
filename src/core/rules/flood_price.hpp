// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>

#include "core/base/time.hpp"
#include "core/base/wide.hpp"
#include "core/ledger/parameters.hpp"

namespace bezant {

// On a network without fees, a payment *is due* when the worth of its confirmed coins reaches the
// price of its weight. That is a policy of signers (FloodGate) on which wallets count, and no rule
// of the ledger.

/// Age counts up to this limit. Without it, a year of waiting would buy a year's flood in a day.
inline constexpr Duration coin_age_max = seconds(std::int64_t{6} * 3'600);

/// Returns about how many bytes a payment adds to a node's disk if it has a block of its own. Each
/// paying output includes the input that will spend it, so the payer, not the payee, bears the
/// weight of many small coins.
[[nodiscard]] constexpr std::uint64_t disk_weight(std::uint64_t paying_outputs,
                                                  std::uint64_t references) {
    return 2'000 + 600 * paying_outputs + 200 * references;
}

[[nodiscard]] inline std::uint64_t disk_weight_of(const Transaction& payment) {
    const auto references =
        static_cast<std::uint64_t>(std::ranges::count(payment.outputs, Amount{}, &Output::amount));
    return disk_weight(payment.outputs.size() - references, references);
}

/// Returns value times age, in hundredths and microseconds.
[[nodiscard]] inline Wide worth_of(Amount amount, Duration age) {
    return Wide{amount.value / hundredth.value} *
           static_cast<std::uint64_t>(std::clamp(age, Duration{}, coin_age_max).microseconds);
}

/// A payment with change and two references is due after a minute with 10.00, after ten with 1.00.
[[nodiscard]] inline Wide price_of(std::uint64_t weight) {
    return worth_of(bezants(10), seconds(60)) * weight / disk_weight(2, 2);
}

}  // namespace bezant
