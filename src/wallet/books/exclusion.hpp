// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "wallet/books/wallet_books.hpp"

namespace bezant {

/// A lost or abandoned payment may still be confirmed later. To pay only once, its repeat must
/// *exclude* it: no chain may be able to contain both. An Exclusion says how to achieve that.
struct Exclusion {
    /// A coin that the repeat can spend to exclude the old payment. Either the old payment or a
    /// failed ancestor spends this coin too, or the coin descends from a double spend of one of
    /// them. Empty if no such coin is free, or if `depth` is so great that none is needed.
    std::optional<keys::SpentCoin> coin;
    /// For how many blocks the present chain has excluded the old payment; 0 if it does not.
    std::uint32_t depth = 0;
};

/// From this depth on, a repeat needs no excluding coin, even if the wallet is not up to date. If
/// it is up to date and has no such coin, `safe_confirmations` (weighed by work) are enough.
inline constexpr std::uint32_t final_confirmations = 100;

[[nodiscard]] Exclusion exclusion_of(const PaymentFacts& failed, const WalletBooks& books);

}  // namespace bezant
