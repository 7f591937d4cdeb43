// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <vector>

#include "study/report/people.hpp"

namespace bezant::report {

/// A payment as people see it: who pays whom, without the change.
struct PaymentStory {
    std::string payer;
    std::string payee;
    Amount amount;
    Amount fee;
};

/// Describes a payment. All coins that it spends must be known.
[[nodiscard]] PaymentStory story_of(TransactionIndex payment, const sim::ObservedWorld& world,
                                    const People& people);

}  // namespace bezant::report
