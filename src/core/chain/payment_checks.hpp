// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <span>
#include <vector>

#include "core/base/amount.hpp"
#include "core/ledger/transaction.hpp"

namespace bezant {

/// A payment to be checked for soundness (core/rules/sound_payment.hpp), and the result.
struct PaymentCheck {
    const Transaction* payment = nullptr;  ///< must stay valid until the check is done
    std::vector<Output> spent;             ///< the coins that it spends, in the order of its inputs
    std::optional<Amount> fee{};           ///< the result: the fee if the payment is sound
};

/// Checks many payments at once, perhaps in parallel. The results must depend on the payments
/// alone, not on time or on the number of threads.
class PaymentChecks {
public:
    PaymentChecks() = default;
    PaymentChecks(const PaymentChecks&) = delete;
    PaymentChecks& operator=(const PaymentChecks&) = delete;
    virtual ~PaymentChecks() = default;

    /// Sets the fee of each check. Blocks until all are done.
    virtual void check_all(std::span<PaymentCheck> checks) = 0;
};

}  // namespace bezant
