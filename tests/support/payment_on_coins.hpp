// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <vector>

#include "core/rules/transaction_rules.hpp"

namespace bezant::test {

/// Checks a well-formed payment, of which nothing is known, on these coins. Returns its fee.
inline Result<Amount, Rejection> check_on_coins(const Transaction& payment, Height height,
                                                const CoinView& view, const Parameters& parameters,
                                                SignatureVerifier& signatures) {
    std::vector<CoinLookup> coins;
    for (const Input& input : payment.inputs) coins.push_back(view.find(input.previous));
    return check_payment(payment, coins, height, std::nullopt, parameters, signatures);
}

}  // namespace bezant::test
