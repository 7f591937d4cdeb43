// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "wallet/books/wallet_books.hpp"

namespace bezant {

/// How a new payment can make sure that no chain has both it and a lost or abandoned one.
struct Exclusion {
    /// A free coin that does so: one that the old payment or a failed ancestor spends, or one that
    /// descends from a rival of theirs.
    std::optional<keys::SpentCoin> coin;
    /// For how many blocks the present chain has excluded the old payment; 0 if it does not.
    std::uint32_t depth = 0;
};

/// From this depth on any wallet may do without a coin.
inline constexpr std::uint32_t final_confirmations = 100;

[[nodiscard]] Exclusion exclusion_of(const PaymentFacts& failed, const WalletBooks& books);

}  // namespace bezant
