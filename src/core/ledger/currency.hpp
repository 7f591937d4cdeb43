// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string>

#include "core/ledger/parameters.hpp"

namespace bezant {

// What people read of a network's money. The argument is Parameters::currency.

/// Returns the name of the unit: a club's own, or "BZT".
[[nodiscard]] inline std::string unit_of(const std::optional<Currency>& currency) {
    return currency ? currency->unit : "BZT";
}

/// Returns an amount with its unit, such as "2.50 Pawn".
[[nodiscard]] inline std::string money_text(Amount amount,
                                            const std::optional<Currency>& currency) {
    return to_text(amount).append(" ").append(unit_of(currency));
}

/// Returns whether the network has no such amount, because it has more than two decimals.
[[nodiscard]] inline bool is_fractional(Amount amount, const std::optional<Currency>& currency) {
    return currency && amount.value % hundredth.value != 0;
}

/// Returns what people call a network: its club's title if it has one, otherwise its name.
[[nodiscard]] inline const std::string& title_of(const Parameters& network) {
    return network.currency ? network.currency->title : network.name;
}

/// Returns the *reserve* of a network with a currency: its first owner, who is its first
/// treasurer.
[[nodiscard]] inline std::optional<PublicKeyHash> reserve_of(const Parameters& network) {
    const std::vector<Output>& owners = network.genesis.transactions.front().outputs;
    if (!network.currency || owners.empty()) return std::nullopt;
    return owners.front().owner;
}

}  // namespace bezant
