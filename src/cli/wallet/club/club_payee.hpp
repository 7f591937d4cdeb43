// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "cli/wallet/backend/wallet_backend.hpp"

namespace bezant::cli {

/// Opens the wallet that is to pay `payee`. It refuses a link for another network, and an amount
/// that the currency does not allow as typed, such as "1,50" in BZT. A member's name in
/// `payee.address` is replaced by her address. It also refuses what a club's books show as paid,
/// such as dues paid in cash, which the wallet itself cannot know.
[[nodiscard]] Result<Backend> open_to_pay(WalletLocation location, WalletUse use, Payee& payee,
                                          const std::string& idempotency_key = {});

}  // namespace bezant::cli
