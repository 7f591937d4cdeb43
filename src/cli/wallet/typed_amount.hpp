// SPDX-License-Identifier: Apache-2.0
// Reads the amounts that a user gives to a command. `currency` is a club's money; without it, BZT.
#pragma once

#include <optional>
#include <string>

#include "cli/common/flag_values.hpp"
#include "core/ledger/currency.hpp"

namespace bezant::cli {

/// Reads a table's cell: an amount above 0, with a decimal point or comma, and perhaps marks for
/// thousands. It refuses a text with two readings, such as 1.000, which may be one or a thousand.
[[nodiscard]] Result<Amount> written_amount(const std::string& text,
                                            const std::optional<Currency>& currency);

/// Reads a command's argument: an amount above 0. A club's money is read by `written_amount`. BZT
/// has a decimal point and no marks for thousands, so 1.000 is one. Errors are usage errors.
[[nodiscard]] Result<Amount> typed_amount(const std::string& text,
                                          const std::optional<Currency>& currency);

/// Reads as `typed_amount` does, and also refuses a club's amount that is not in whole hundredths.
/// The two functions above leave that check to their callers.
[[nodiscard]] Result<Amount> typed_cents(const std::string& text,
                                         const std::optional<Currency>& currency);

/// Returns the check for a flag, which runs before the currency is known. So it only refuses a text
/// that has no reading as an amount above 0.
[[nodiscard]] ValueCheck allow_typed_amount();

}  // namespace bezant::cli
