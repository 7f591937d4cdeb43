// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <span>
#include <string>

#include "cli/wallet/backend/wallet_backend.hpp"

namespace bezant::cli {

/// Returns "pending", "final", "3 confirmations" or the like for an item of the history.
[[nodiscard]] std::string state_text(const json::value& item);

/// Says on standard error whether these payments are final. On a signed network it first waits up
/// to three seconds for that. It never fails: the payments were made, and a failure would invite
/// the user to pay again. A payment whose state it cannot learn is not called final. It says
/// nothing if `ids` is empty.
void say_finality(WalletBackend& wallet, std::span<const TransactionId> ids);

}  // namespace bezant::cli
