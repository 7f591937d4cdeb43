// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <set>

#include "core/participant/effects.hpp"

namespace bezant::sim {

/// Why a payment that was due was not made.
enum class Unpaid : std::uint8_t {
    no_funds,
    no_payee,
    refused,   ///< by the payer's mempool
    invalid,   ///< the amount is 0 or too large
    no_payer,  ///< it did not run, or ignored the order
};

/// Counts the payments that the workload was to draw, and what became of them.
class LoadCensus {
public:
    struct Tally {
        std::uint64_t due = 0;
        std::uint64_t made = 0;
        std::array<std::uint64_t, 5> unpaid{};  ///< by Unpaid
    };

    /// Counts a payment that was ordered under this number.
    void ordered(std::uint64_t order);
    /// Counts payments that were due and could not be ordered.
    void skipped(Unpaid reason, std::uint64_t count = 1);
    /// Counts the answer to an order, if the notice is one.
    void noticed(const Notice& notice);
    /// Notes that the workload draws no payments after this moment. The earliest one counts.
    void close(Time at) { end_ = std::min(end_.value_or(at), at); }

    [[nodiscard]] Tally tally() const;
    [[nodiscard]] std::optional<Time> end() const { return end_; }

private:
    Tally tally_;
    std::optional<Time> end_;
    std::set<std::uint64_t> open_orders_;
};

}  // namespace bezant::sim
