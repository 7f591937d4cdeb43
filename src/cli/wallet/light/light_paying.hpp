// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>

#include "cli/wallet/light/light_driver.hpp"
#include "cli/wallet/payment_flags.hpp"

namespace bezant::cli {

// What the commands that pay from a light wallet have in common.

/// Opens and refreshes a wallet in order to sign with it. Refuses a watch-only wallet.
[[nodiscard]] Result<std::unique_ptr<LightDriver>> open_to_pay(const LightFlags& flags);

/// Returns the limits of the flags, or else the fee rate that the servers advise.
[[nodiscard]] FeeOrder fee_order_of(const FeeFlags& flags, const light::LightWallet& wallet);
[[nodiscard]] Result<SendOrder> order_of(const PaymentFlags& flags, const Payee& payee,
                                         const light::LightWallet& wallet);

/// Prints the wallet's problems, and returns the error for a payment that it cannot make.
[[nodiscard]] unexpected<Error> refusal_of(LightDriver& driver, SendError why,
                                           const SendOrder& order);

/// Saves a payment of the wallet, calls `report`, and offers the payment to the servers. Fails
/// unless one of them has it then. The error names the idempotency key, if there is one.
[[nodiscard]] Result<void> deliver(LightDriver& driver, const TransactionId& payment,
                                   const std::function<void()>& report,
                                   const std::string& key = {});

/// Names a server that answers, if there is one.
[[nodiscard]] light::Link invitation_of(const light::LightWallet& wallet);

}  // namespace bezant::cli
