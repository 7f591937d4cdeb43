// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <vector>

#include "club/register.hpp"
#include "core/base/time_zone.hpp"
#include "wallet/books/order_ids.hpp"
#include "wallet/books/payment_state.hpp"
#include "wallet/books/wallet_records.hpp"

namespace bezant {

// A *sale* is an output of another wallet that pays a standing request. On a network with a
// currency its topic says so, and has the price. So a second or restored device has the same till.
// For the bar, a payment to any of its requests is a sale, too.

struct Sale {
    const PaymentFacts* payment = nullptr;
    std::size_t output = 0;  ///< among the outputs of `payment->transaction`
    Amount amount;
    Amount price;      ///< 0 if the payer chooses
    std::string note;  ///< of the sign or the request, if that is known
    /// When it was made, in seconds since 1970. That is its block's time, unless the wallet knows
    /// better (PaymentFacts::seen_at).
    std::int64_t time = 0;
    Amount refunded{};  ///< by final payments
    /// The state of its refund; nothing if none was tried, or only a part was given back. It is
    /// `final` only if all is refunded, and `failed` only if all tries have failed.
    std::optional<PaymentState> refund{};
    bool can_refund = false;  ///< it is final, and a rest is neither refunded nor about to be
    /// This device or the register has standing codes of the wallet, and this is none of them. A
    /// payer can make up such a code, with any price.
    bool is_foreign = false;
    bool is_outdated = false;  ///< the register had withdrawn its sign in an earlier block
};

/// The final sales of one day, less their final refunds.
struct DayTotal {
    std::size_t count = 0;
    Amount sum;
};

/// A till's day begins at this hour, so that an evening is one day.
inline constexpr std::int64_t till_day_start_hour = 5;

struct Till {
    std::vector<Sale> newest;  ///< in the order of the history, so no clock can hide one
    DayTotal today;
    DayTotal yesterday;
    Amount last_hour;  ///< its final sales, less their final refunds
    /// By how much the block of the newest confirmed sale differs from the wallet's clock, if that
    /// is more than `sale_clock_error_max`.
    std::optional<Duration> clock_error;
};

/// Returns the till with at most `listed_max` sales. Undone and failed payments are no sales. It
/// reads the history back to yesterday.
[[nodiscard]] Till till_of(const WalletBooks& books, const keys::Keyring& keyring,
                           const WalletRecords& records, const Register& book, const TimeZone& zone,
                           Time now, std::size_t listed_max);

}  // namespace bezant
