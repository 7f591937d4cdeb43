// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <span>
#include <string>

#include "cli/wallet/backend/wallet_backend.hpp"

namespace bezant::cli {

/// Returns "pending", "final", "3 confirmations" or the like for an item of the history.
[[nodiscard]] std::string state_text(const rpc::PaymentProgress& item);

/// Merges the wallet's coins until one payment can spend them all. That costs nothing only on a
/// network with a currency.
[[nodiscard]] Result<void> gather_coins(WalletBackend& wallet);

/// Waits while a payment is pending, but not beyond `end`, and returns its state.
std::optional<rpc::PaymentProgress> await_block(WalletBackend& wallet, const TransactionId& id,
                                                std::chrono::steady_clock::time_point end);

/// Says on standard error whether these payments are final. On a signed network it first waits up
/// to three seconds for that. It never fails: the payments were made, and a failure would invite
/// the user to pay again. A payment whose state it cannot learn is not called final. It says
/// nothing if `ids` is empty.
void say_finality(WalletBackend& wallet, std::span<const TransactionId> ids);

}  // namespace bezant::cli
