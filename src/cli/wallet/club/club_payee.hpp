// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "cli/wallet/backend/wallet_backend.hpp"

namespace bezant::cli {

/// Opens the wallet that is to pay a payee, and refuses a link for another network, and an amount
/// that is unclear in its currency. If the payee is a member's name, it puts her address there. It
/// also refuses what a club's books show as paid, which the wallet itself cannot know.
[[nodiscard]] Result<Backend> open_to_pay(WalletLocation location, WalletUse use, Payee& payee,
                                          const std::string& idempotency_key = {});

}  // namespace bezant::cli
