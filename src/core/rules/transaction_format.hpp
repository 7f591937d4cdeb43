// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/amount.hpp"
#include "core/base/result.hpp"
#include "core/ledger/parameters.hpp"
#include "core/rules/reason.hpp"

namespace bezant {

/// Checks the rules that need only the payment's bytes (oversized_transaction to
/// unexpected_coinbase). `supply_max` is maximum_supply of the parameters; keep it, since it takes
/// long to compute if the genesis block has many coins.
[[nodiscard]] Result<void, Rejection> check_payment_format(const Transaction& payment,
                                                           const Parameters& parameters,
                                                           Amount supply_max);

/// Checks a coinbase by the format rules of a payment that are not about inputs. A coinbase may
/// have no outputs, and then claims nothing.
[[nodiscard]] Result<void, Rejection> check_coinbase_format(const Transaction& coinbase,
                                                            const Parameters& parameters,
                                                            Amount supply_max);

}  // namespace bezant
