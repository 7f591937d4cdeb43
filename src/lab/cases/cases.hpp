// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>
#include <vector>

#include "lab/cases/script.hpp"

namespace bezant::lab {

/// Writes the steps of one case. It says only what happens: the examiner knows what is right.
using Case = std::function<void(Script&)>;

// The cases of the stages 1 to 6, the simplest first.
[[nodiscard]] std::vector<Case> cases_of_hashes();
[[nodiscard]] std::vector<Case> cases_of_payments();
[[nodiscard]] std::vector<Case> cases_of_blocks();
[[nodiscard]] std::vector<Case> cases_of_mining();
[[nodiscard]] std::vector<Case> cases_of_forks();
[[nodiscard]] std::vector<Case> cases_of_gossip();

/// Payments that show one rule, or one thing that the rules allow. All but the last are valid.
struct PaymentCase {
    std::string lesson;
    std::function<std::vector<Transaction>(Script&)> payments;
};

/// Returns the cases that stage 2 plays as single payments, and stage 3 within a block.
[[nodiscard]] std::vector<PaymentCase> payment_cases();

}  // namespace bezant::lab
