// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "class/phone/own_ledger.hpp"
#include "sim/attacks/support/crafted_payment.hpp"

namespace bezant::web {

/// What a phone's wallet can pay with just now, and what it must wait for.
struct Funds {
    /// Ripe coins of the chain that no waiting payment spends, and the change of those payments.
    Amount free;
    /// The largest of these coins. One of the chain comes before any change.
    std::optional<sim::NamedCoin> largest{};
    Amount unripe;
    std::uint32_t blocks_until_ripe = 0;  ///< until all rewards are
    Amount incoming;                      ///< in waiting payments of others
    bool is_paying = false;               ///< an own payment waits for a block
};

/// Takes time linear in the number of all coins.
[[nodiscard]] Funds funds_of(const OwnLedger& ledger);

/// Says why the funds are less than an amount and its fee, and when there will be more.
[[nodiscard]] Error shortage_of(const Funds& funds, Amount amount);

}  // namespace bezant::web
