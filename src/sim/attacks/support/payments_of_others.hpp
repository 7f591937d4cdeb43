// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <set>

#include "core/chain/fact_index.hpp"

namespace bezant::sim {

class World;

/// How many payments were made, and how many were confirmed.
struct PaymentsMade {
    std::uint64_t made = 0;
    std::uint64_t confirmed = 0;
    /// Some payment is still unconfirmed six blocks after it was made.
    bool is_one_kept_out = false;
};

/// Counts all payments except an attacker's own. Takes time linear in the number of payments.
[[nodiscard]] PaymentsMade payments_of_others(const World& world,
                                              const std::set<TransactionIndex>& attackers);

}  // namespace bezant::sim
