// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <span>
#include <string>

#include "cli/wallet/backend/wallet_backend.hpp"

namespace bezant::cli {

/// Returns "pending", "final", "3 confirmations" or the like. Blocks with unusually little work
/// count as fewer confirmations. While that count is below six, the text adds "counted as N".
[[nodiscard]] std::string state_text(const rpc::PaymentProgress& item);

/// Merges the wallet's coins, by payments to itself, until at most 500 confirmed ones are left, so
/// that one payment can spend them all. Only a network with a currency takes no fee for that.
[[nodiscard]] Result<void> gather_coins(WalletBackend& wallet);

/// Polls while a payment is pending, but not beyond `end`. Returns its state, if that is known.
std::optional<rpc::PaymentProgress> await_block(WalletBackend& wallet, const TransactionId& id,
                                                std::chrono::steady_clock::time_point end);

/// Says on standard error whether these payments are final. On a signed network it first waits up
/// to three seconds for that. It never fails: the payments were made, and a failure would invite
/// the user to pay again. A payment whose state it cannot learn is not called final. It says
/// nothing if `ids` is empty.
void say_finality(WalletBackend& wallet, std::span<const TransactionId> ids);

}  // namespace bezant::cli
