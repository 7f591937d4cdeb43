// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "cli/wallet/payment_flags.hpp"

namespace bezant::cli {

/// Pays the rows of a table that the wallet's statement lacks. Unless `may_repeat`, it refuses one
/// that differs from an earlier payment only in note or amount.
[[nodiscard]] Result<void> pay_table(const std::string& path, const PaymentFlags& flags,
                                     bool may_repeat);

}  // namespace bezant::cli
