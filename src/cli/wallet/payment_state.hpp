// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <span>
#include <string>

#include "cli/wallet/backend/wallet_backend.hpp"

namespace bezant::cli {

/// Returns "pending", "final", "3 confirmations" or the like for an item of the history.
[[nodiscard]] std::string state_text(const json::value& item);

/// How far the payments of a command have come.
struct PaymentProgress {
    bool is_final = false;  ///< whether all of them are in signed blocks
    std::string text;       ///< the line that says so to a person
};

/// Waits up to three seconds for the signers to make these payments final. On a mined network it
/// does not wait. It never fails: the payments were made, and a failure would invite the user to
/// pay again. A payment whose state it cannot learn is not final. `ids` must not be empty.
[[nodiscard]] PaymentProgress await_finality(WalletBackend& wallet,
                                             std::span<const TransactionId> ids);

}  // namespace bezant::cli
