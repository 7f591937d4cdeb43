// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstdint>
#include <map>

#include "core/participant/effects.hpp"

namespace bezant::sim {

/// Who asks for a payment.
enum class PaymentSource : std::uint8_t {
    workload,  ///< the keys of `workload`
    user,      ///< an [[action]] table, or a program's own workload
};

/// Why a payment that was due was not made.
enum class Unpaid : std::uint8_t {
    no_funds,
    no_payee,
    refused,   ///< by the payer's mempool
    invalid,   ///< the amount is 0 or too large
    no_payer,  ///< it did not run, or ignored the order
};

/// Counts the payments that were due in a run, and what became of them.
class LoadCensus {
public:
    struct Tally {
        std::uint64_t due = 0;
        std::uint64_t made = 0;
        std::array<std::uint64_t, 5> unpaid{};  ///< by Unpaid
    };

    /// Counts a payment that was ordered under this number.
    void ordered(PaymentSource source, std::uint64_t order);
    /// Counts a payment that was made without an order.
    void made(PaymentSource source);
    /// Counts payments that were due and could not be ordered.
    void skipped(PaymentSource source, Unpaid reason, std::uint64_t count = 1);
    /// Counts the answer to an order, if the notice is one.
    void noticed(const Notice& notice);

    [[nodiscard]] Tally tally_of(PaymentSource source) const;

private:
    /// Returns the tally of an open order and closes the order; null for any other.
    Tally* close(std::uint64_t order);

    std::array<Tally, 2> tallies_{};  ///< by PaymentSource
    std::map<std::uint64_t, PaymentSource> open_orders_;
};

}  // namespace bezant::sim
